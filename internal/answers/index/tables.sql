CREATE TABLE city (              -- every member, and the head of its log that this file stands for
  city       TEXT PRIMARY KEY,   -- 'nl-kanaalstad'
  number     INTEGER NOT NULL,   -- index of its admission in the registry
  kind       TEXT,               -- CITY, REGION or SECRETARIAT, as it was admitted; PARTNER for a grown pilot's new witness; NULL for a lone log
  name TEXT, country TEXT, region TEXT, url TEXT, origin TEXT,
  witnessed  INTEGER,            -- 0: a lone log, whose dates are its own word
  tree_size  INTEGER, tree_root TEXT,
  checkpoint TEXT,               -- the signed head
  entries    INTEGER,            -- how many entries were read; below tree_size, the index is behind
  head_at    INTEGER,            -- log time in Unix seconds
  incomplete INTEGER,            -- 1: some facets or changes are not computed, or an entry needs a newer program
  progress   TEXT                -- where the indexer goes on
) STRICT;
-- With its checkpoint a row fills a page, so judging one city must not read them all.
CREATE INDEX city_by_number ON city (number, city, kind, witnessed);
CREATE INDEX city_secretariat ON city (kind) WHERE kind = 'SECRETARIAT';

CREATE TABLE membership (        -- a city's admission, and each later change of its status
  city TEXT, n INTEGER, logged_on TEXT, has_left INTEGER, forked INTEGER,
  PRIMARY KEY (city, n)
) STRICT, WITHOUT ROWID;

CREATE TABLE officer (           -- the keys that have signed a city's revisions
  city TEXT, key TEXT,
  first_id INTEGER,              -- its first revision; if that is older than added_on, nobody saw it until then
  added_on TEXT,                 -- the registry's last day before it had the key; NULL if there is none
  PRIMARY KEY (city, key)
) STRICT, WITHOUT ROWID;

CREATE TABLE heartbeat (         -- the first anchor of each day in each log
  id INTEGER PRIMARY KEY, day TEXT,
  at INTEGER                     -- its log time, in Unix seconds
) STRICT;

CREATE TABLE rule_book (         -- the versions of root.json that bring a rule book
  version   INTEGER PRIMARY KEY,
  logged_on TEXT,
  from_on   TEXT,                -- the first day that it names
  sha256    TEXT,                -- lower-case hex
  changes   TEXT                 -- JSON: the files that differ from the shipped book
) STRICT;

CREATE TABLE record_revision (   -- every revision of every record, withdrawals included
  id          INTEGER PRIMARY KEY, -- city number * 1,000,000,000 + index in its log
  city        TEXT NOT NULL,
  kind        TEXT NOT NULL,
  subject     TEXT NOT NULL,     -- 'nl-kanaalstad/dep/17'
  revision    INTEGER NOT NULL,
  operation   TEXT NOT NULL,     -- PUBLISH, AMEND, WITHDRAW, REINSTATE
  logged_on   TEXT NOT NULL,     -- day of the log time; until an anchor covers it, a far day, and in an exported file its made_on
  gone_on     TEXT NOT NULL,     -- logged_on of the next revision, or 9999-12-31
  logged_at   INTEGER NOT NULL,  -- Unix seconds; the city's own clock until an anchor covers it
  previous_id INTEGER, next_id INTEGER,
  effective_on TEXT, provenance TEXT, leaf TEXT, body_sha256 BLOB,
  body_state  TEXT NOT NULL,     -- HELD, ERASED, MISSING, INVALID
  erased_by   INTEGER,           -- id of the notice
  name TEXT, reason TEXT,
  organisation TEXT,             -- whom it is about: the member, or the body that a copied record names
  by_reading  INTEGER NOT NULL,  -- 1: it is a copy, and known_on is the day on which its source was read, in the copier's word
  known_on    TEXT NOT NULL,     -- that day, or else logged_on
  known_until TEXT NOT NULL,     -- known_on of the next revision, or 9999-12-31
  known_at    INTEGER NOT NULL,  -- Unix seconds within known_on
  name_order  BLOB               -- sorts as people sort names
) STRICT;
CREATE INDEX record_subject ON record_revision (subject);
CREATE INDEX record_known ON record_revision (known_on);
CREATE INDEX record_read ON record_revision (city, known_on) WHERE by_reading;
CREATE INDEX record_imported ON record_revision (id) WHERE provenance <> 'CITY_OWN';
CREATE INDEX record_missing ON record_revision (id) WHERE body_state = 'MISSING';
CREATE INDEX record_erased ON record_revision (city, body_sha256) WHERE erased_by IS NOT NULL;

CREATE TABLE statement (id INTEGER PRIMARY KEY, envelope TEXT /* the entry of the log, byte for byte */) STRICT;
CREATE TABLE body (id INTEGER PRIMARY KEY, json TEXT /* the bytes that the statement commits to */) STRICT;

CREATE TABLE ignored (           -- entries that do not count
  id INTEGER PRIMARY KEY,
  why TEXT,                      -- VOID, REPEAT, NEWER, LATE (the key had ended)
  identity BLOB,                 -- of a statement that broke its chain: a repeat does not count either
  subject TEXT, revision INTEGER, operation TEXT, leaf TEXT -- of a late statement, which stays in its chain
) STRICT;
CREATE INDEX ignored_identity ON ignored (identity) WHERE identity IS NOT NULL;
CREATE INDEX ignored_subject ON ignored (subject) WHERE subject IS NOT NULL;

CREATE TABLE tag (               -- ('capabilities', 'FaceRecognition'), ('watch', 'face recognition')
  id INTEGER, field TEXT, value TEXT, PRIMARY KEY (id, field, value)
) STRICT, WITHOUT ROWID;
CREATE INDEX tag_watch ON tag (id) WHERE field IN ('watch', 'declares_none');
CREATE INDEX tag_update ON tag (id) WHERE field = 'update'; -- its value is the same in all notices of one update of a table
CREATE INDEX tag_term ON tag (value, id) WHERE field IN ('tech', 'capabilities');
CREATE TABLE mention_row (       -- the first sentence that names a watched technology; see the view mentions
  id INTEGER, term TEXT, language TEXT, text_before TEXT, words TEXT, text_after TEXT, PRIMARY KEY (id, term)
) STRICT, WITHOUT ROWID;
CREATE TABLE link (              -- ('data_uses', 'nl-kanaalstad/use/4'); 'about_ref' has a leaf of any log
  id INTEGER, field TEXT, target TEXT, PRIMARY KEY (id, field, target)
) STRICT, WITHOUT ROWID;
CREATE INDEX link_target ON link (target);
CREATE TABLE party (
  id INTEGER, n INTEGER, role TEXT, name TEXT, country TEXT, contract_ref TEXT,
  organisation TEXT,             -- the same for all spellings of the name
  PRIMARY KEY (id, n)
) STRICT, WITHOUT ROWID;
CREATE INDEX party_name ON party (name);
CREATE INDEX party_organisation ON party (organisation);
CREATE TABLE site_list (         -- the sites of one body or of one attachment; the view site joins these tables
  list INTEGER PRIMARY KEY,      -- the id of the revision, or a negative number for an attachment
  sites INTEGER,                 -- 0: the file is no list of sites; -1: it contradicts its record
  located INTEGER,               -- sites with a position
  counted INTEGER, devices INTEGER, -- sites that give units, and their sum
  west INTEGER, south INTEGER, east INTEGER, north INTEGER, -- around the sites with a position, in 1e-7 degrees
  as_of TEXT,                    -- the newest date that a site states of its data
  hash BLOB,                     -- SHA-256 of the next column
  tree BLOB                      -- for maps: n and such a box of each of them, 32 bits each, in the order of a k-d tree
) STRICT;
CREATE TABLE site_row (          -- an area has the mean of its corners
  list INTEGER, n INTEGER, label TEXT, latitude REAL, longitude REAL, precision TEXT, mobile INTEGER,
  area TEXT,                     -- JSON: [longitude, latitude] of each corner
  units INTEGER, site_id TEXT, direction INTEGER,
  address TEXT, lot_address TEXT, purpose TEXT, pixels INTEGER, view TEXT, kept_for TEXT, installed_on TEXT, contact TEXT, as_of TEXT,
  PRIMARY KEY (list, n)
) STRICT, WITHOUT ROWID;
CREATE TABLE site_use (          -- the lists of a revision; first is the number there of the list's first site
  id INTEGER, n INTEGER, list INTEGER, first INTEGER, PRIMARY KEY (id, n)
) STRICT, WITHOUT ROWID;
CREATE INDEX site_use_list ON site_use (list);
CREATE TABLE site_awaited (id INTEGER PRIMARY KEY /* a revision that names a list whose file has not come */) STRICT;
CREATE TABLE flow (              -- what: STORED, SHARED, GOVERNMENT
  id INTEGER, n INTEGER, what TEXT, who TEXT, country TEXT, level TEXT, legal_basis TEXT, PRIMARY KEY (id, n)
) STRICT, WITHOUT ROWID;
CREATE TABLE retention (         -- days are rounded up
  id INTEGER, n INTEGER, what TEXT, identifiability TEXT, mode TEXT, days INTEGER, citation TEXT, PRIMARY KEY (id, n)
) STRICT, WITHOUT ROWID;

CREATE TABLE difference (        -- what the revision with this id changed
  serial INTEGER PRIMARY KEY, id INTEGER, n INTEGER, effect TEXT, topic TEXT, field TEXT, old TEXT, new TEXT, json TEXT,
  shown TEXT                     -- the effect for readers; where that differs, some rows have only this, and some only the rules' effect
) STRICT;
CREATE INDEX difference_id ON difference (id, n, effect, topic, field, shown);
CREATE TABLE basis (             -- the other records that a revision was compared through
  id INTEGER, subject TEXT, PRIMARY KEY (id, subject)
) STRICT, WITHOUT ROWID;
CREATE INDEX basis_subject ON basis (subject);
CREATE TABLE name_key (          -- the name of a withdrawal, and the names under which another revision may continue one
  key TEXT, withdraws INTEGER, id INTEGER, PRIMARY KEY (key, withdraws, id)
) STRICT, WITHOUT ROWID;
CREATE TABLE likeness (          -- what a member's own system may have in common with those of others
  id INTEGER PRIMARY KEY,
  name_key TEXT,                 -- the letters and digits of its name, case folded; NULL if an import made the name up
  language TEXT,                 -- of the name
  description_key TEXT           -- a hash of its whole description; NULL if it has none
) STRICT;
CREATE INDEX likeness_name ON likeness (name_key);
CREATE INDEX likeness_description ON likeness (description_key);

CREATE TABLE answer (            -- the facets of a revision; it gets a new row when a data use or an assessment changes them
  kind TEXT, id INTEGER,
  since INTEGER, until INTEGER,  -- ids of the revisions that began and ended this row
  logged_on TEXT, gone_on TEXT, logged_at INTEGER,
  starts_on TEXT,                -- set if the status is PLANNED: from this day on it counts as IN_USE
  kept INTEGER,                  -- the longest retention in minutes; -1: not said
  facets TEXT,                   -- '|kind=deployment|tech=camera|'
  known_on TEXT, known_until TEXT, known_at INTEGER, -- as in record_revision
  PRIMARY KEY (kind, id, since)
) STRICT, WITHOUT ROWID;
CREATE INDEX answer_id ON answer (id, since, known_on, known_until, known_at);
CREATE INDEX answer_until ON answer (until) WHERE gone_on = '9999-12-30';

CREATE TABLE ticket (            -- each complaint in a city's daily lists
  id    INTEGER,                 -- of the list's entry
  city  TEXT,
  about TEXT,                    -- 'nl-kanaalstad/dep/17'
  hash  TEXT,                    -- lower-case hex, as notice_fields.in_reply_to_ticket
  received_on TEXT, logged_on TEXT,
  leaf  TEXT                     -- of the list
) STRICT;
CREATE INDEX ticket_city ON ticket (city, id);
CREATE UNIQUE INDEX ticket_about ON ticket (about, hash);
CREATE TABLE complaint_loss (    -- when a town's operator lost the texts of its open complaints, and when the registry said so
  city TEXT, lost_on TEXT, logged_on TEXT, PRIMARY KEY (city, lost_on, logged_on)
) STRICT, WITHOUT ROWID;
CREATE TABLE reply (             -- what a RESPONSE answers
  id INTEGER PRIMARY KEY, city TEXT,
  target TEXT                    -- a ticket's hash, or a record: then all its tickets that were listed before
) STRICT;
CREATE INDEX reply_target ON reply (city, target);

CREATE TABLE later_notice (      -- a notice of erasure that a town published after it left a pilot; erased_by may name it
  id INTEGER PRIMARY KEY, subject TEXT, declared_on TEXT, receipt BLOB
) STRICT;

CREATE TABLE watch_term (term TEXT PRIMARY KEY) STRICT;
CREATE TABLE purge (due INTEGER PRIMARY KEY /* a row: free space may still hold erased bytes */) STRICT;
