-- One row for each log.
CREATE TABLE IF NOT EXISTS cityproof_log (
    origin  TEXT PRIMARY KEY,
    tree    BIGINT NOT NULL UNIQUE,     -- Trillian's id of the log
    size    BIGINT NOT NULL,            -- the entries that are decided
    root    BYTEA NOT NULL,
    first   BIGINT NOT NULL,            -- the last commit holds the entries from here up to size
    entries BYTEA[] NOT NULL,           -- each after one byte of flags: 1 void, 2 erases
    signed  BYTEA,                      -- the newest signed checkpoint
    writer  TEXT NOT NULL,              -- the machine that has or last had the lease
    epoch   TEXT NOT NULL,              -- random, and new with each lease
    until   TIMESTAMPTZ NOT NULL,       -- the end of the lease; infinity while the log is being moved here
    -- This makes the epoch a key. A takeover then waits for whoever holds the row FOR KEY SHARE, and other updates don't.
    UNIQUE (tree, epoch)
);

-- Bodies and attachments. Trillian never sees them.
CREATE TABLE IF NOT EXISTS cityproof_file (
    tree       BIGINT NOT NULL,
    attachment BOOLEAN NOT NULL,
    sha256     BYTEA NOT NULL,
    entry      BIGINT NOT NULL,         -- a copy fetches the file together with this entry
    content    BYTEA,                   -- NULL once it is erased
    erased_by  BIGINT,                  -- the index of the notice
    PRIMARY KEY (tree, attachment, sha256)
);
CREATE INDEX IF NOT EXISTS cityproof_file_entry ON cityproof_file (tree, entry);
CREATE INDEX IF NOT EXISTS cityproof_file_erased ON cityproof_file (tree, erased_by) WHERE erased_by IS NOT NULL;

-- What else must never roll back: the heads that the member's witness and mirror signed, and the versions of root.json.
CREATE TABLE IF NOT EXISTS cityproof_state (
    tree  BIGINT NOT NULL,
    name  TEXT NOT NULL,
    value BYTEA NOT NULL,
    PRIMARY KEY (tree, name)
);
