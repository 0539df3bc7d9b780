-- These are the tables of postgres.sql, which explains them. Names are binary, so that upper and lower case differ.
CREATE TABLE IF NOT EXISTS cityproof_log (
    origin VARBINARY(1024) PRIMARY KEY,
    tree   BIGINT NOT NULL UNIQUE,
    size   BIGINT NOT NULL,
    root   BINARY(32) NOT NULL,
    first  BIGINT NOT NULL,
    signed MEDIUMBLOB,
    writer VARBINARY(1024) NOT NULL,
    epoch  VARBINARY(64) NOT NULL,
    until  DATETIME(6) NOT NULL,
    writes BIGINT NOT NULL DEFAULT 0    -- every write changes the row, so that it conflicts with a takeover
) ENGINE = InnoDB;

-- Galera sends the whole row for each renewal of a lease, so the last commit's entries have their own table.
CREATE TABLE IF NOT EXISTS cityproof_last (
    tree    BIGINT PRIMARY KEY,
    entries LONGBLOB NOT NULL           -- a JSON list, in base64
) ENGINE = InnoDB;

CREATE TABLE IF NOT EXISTS cityproof_file (
    id         BIGINT AUTO_INCREMENT PRIMARY KEY, -- InnoDB stores rows in this order, and hashes would scatter them
    tree       BIGINT NOT NULL,
    attachment BOOLEAN NOT NULL,
    sha256     BINARY(32) NOT NULL,
    entry      BIGINT NOT NULL,
    content    LONGBLOB,
    erased_by  BIGINT,
    UNIQUE (tree, attachment, sha256),
    INDEX (tree, entry),
    INDEX (tree, erased_by)
) ENGINE = InnoDB;

CREATE TABLE IF NOT EXISTS cityproof_state (
    tree  BIGINT NOT NULL,
    name  VARBINARY(2048) NOT NULL,
    value LONGBLOB NOT NULL,
    PRIMARY KEY (tree, name)
) ENGINE = InnoDB;
