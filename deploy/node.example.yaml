# Every field of a node's configuration, with its default. `cityproof-node init`
# writes a short one; `cityproof-node check --config FILE` says what is wrong.
# Unknown keys are errors. Relative paths start at this file's folder.

# The cities whose logs this node runs: usually one. A node can host small
# members; each has its own keys, data and base_path.
members:
  - # Member id: country, hyphen, short name. Never changes.
    city: jp-tsukuba
    # Public address. It fixes the log's name (here tsukuba.example/log) for ever.
    # It may have a path, which a proxy may pass on or strip.
    url: https://tsukuba.example
    # This member is no city: it is the registry of the alliance, beside the
    # secretariat's own log. cityproof-node init --registry writes it.
    registry: false
    # Last part of the log's name; empty: log. Only the node of a registry that goes
    # on in a new log, after its keys signed two histories, needs another: log-2.
    log_name: ""
    # The log's whole name, if it no longer follows from the url. restore and
    # move-pilot write it; don't change it.
    origin: ""
    # The least number of a new record. restore writes it; don't change it.
    first_number: 0
    # The officers who get mails about complaints and due dates, through alerts.mail.
    remind:
      # Their mail addresses.
      to: []
      # The language of the mails. Empty: that of the city's records.
      language: ""
    # The member answers below this path, as well as below that of its url. Each
    # member needs its own, so set it from the second member on.
    base_path: ""
    # The log and the bodies. Lost: rebuilt from mirrors or a backup.
    data: data
    # What was signed last. NEVER put an old copy back, never restore it from a
    # backup: the log could sign a second history, and others would prove it.
    # A copy, or one moved to another machine, signs nothing until you say
    # cityproof-node adopt. Old files written over these go unnoticed.
    # It must not lie inside data.
    state: state
    # Copies of other members' logs. If it is lost, it is fetched again from the nodes that have them.
    mirror: mirror
    # The database behind the public pages. It may be deleted at any time, and is then
    # built again from the logs. Default: the path of data with -index at its end.
    index: data-index
    # The texts of residents' complaints, for 90 days. They are private and on no
    # mirror. Default: the path of data with -tray at its end.
    tray: data-tray
    # Who may publish: log keys and publisher keys with the sizes from which and
    # up to which each is valid. Read again on SIGHUP.
    trust: trust.json
    # The alliance's root.json, any version that you have compared: with it the node
    # follows the registry, has its log signed by the witnesses, and is one of them
    # where the file says so. It finds later versions itself. Empty: no alliance.
    root: ""
    # The secretariat's address, for a city that asks to join (docs/joining.md). The node
    # waits until root.json is there, and signs the city's request for the officer
    # who has its invitation. Empty: it does neither.
    join: ""
    # The member that runs this node for the city (docs/hosting.md). The city's request
    # to join then names it, whatever the officer asks for. Empty: the city runs it.
    hosted_by: ""
    # Set by cityproof-node follow: the node keeps a copy of every log, and need not
    # be a member (docs/pilot-to-alliance.md).
    follow: false
    # The streets under the places on a map: a PMTiles file of the Protomaps basemap 4,
    # which the node serves as /map.pmtiles (docs/look.md). Or a raster server, like
    # https://maps.city.example/{z}/{x}/{y}.png, which is asked only if a reader wants
    # it. Empty, or a bad file: the pages show the places without streets.
    map: ""
    # Whose map it is, like "© OpenStreetMap". A raster server needs it. Empty: what
    # the file says.
    map_attribution: ""
    # The city's own look on its pages (docs/look.md). Each key may be left out.
    # A pilot's towns and desks inherit the keys from site to licence.
    look:
      # Stands in the masthead. Empty: the name that the city has published.
      name: ""
      # A PNG, JPEG, WebP or SVG file of at most 256 KiB. A bad file: no logo.
      logo: ""
      # Of the masthead and the buttons, in quotes: "#0b4f57". It is refused if white
      # text on it has less contrast than WCAG AA asks for.
      colour: ""
      # The address of the city's website, for the footer.
      site: ""
      # The address of the city's privacy statement, for the footer.
      privacy: ""
      # The address of the city's accessibility statement, for the footer.
      accessibility: ""
      # A public mail address or web address, for the footer and /.well-known/security.txt.
      # Empty: there is no security.txt.
      contact: ""
      # The address of the terms on which you run other cities' logs, for the footer.
      terms: ""
      # The address of the licence of the records of this node's own cities. Empty: none is stated.
      licence: ""
      # Where readers download the command cityproof. Empty: the site tells them to ask you.
      program: ""
      # The sites that may show lists and records in a frame, like https://www.city.example.
      embed_in: []
    # With true, a change, a withdrawal, a replacement or an erasure waits in the tray
    # for up to 7 days, until a second officer signs it (cityproof approve).
    two_signatures: false
    # Key files, mode 0600. Encrypted ones need passphrase_file, a file that only
    # the node can read (for example a systemd credential).
    keys:
      # Signs the log's heads with Ed25519.
      log_ed25519: keys/log-ed25519.key
      # Signs the log's heads with ML-DSA-44.
      log_mldsa44: keys/log-mldsa44.key
      # While the alliance replaces the log's keys (cityproof member change):
      # both new ones. They sign from the size that the registry says, without a
      # restart; afterwards move them to log_ed25519 and log_mldsa44, and their
      # verifier keys into trust.json. Empty: none will.
      next_log_ed25519: ""
      # The other new key: see next_log_ed25519.
      next_log_mldsa44: ""
      # Cosigns checkpoints of other logs. What it cosigned is in state/witness: a
      # key whose state is lost must be replaced. Missing: this city witnesses nobody.
      witness: keys/witness.key
      # Cosigns checkpoints of logs that this node holds a full copy of.
      mirror: keys/mirror.key
      # Signs what the node itself states.
      node: keys/node.key
      # Of the certificate between nodes; others know it from the registry.
      tls: keys/tls.key
      # The file with the passphrase of encrypted keys.
      passphrase_file: ""

# Keeps all logs of this node in a database and Trillian, so that another machine can
# take over: see docs/high-availability.md. Set it, and run cityproof-node move-store. Empty: this
# disk alone holds them.
store:
  # PostgreSQL's connection string. Name the standby too, and keep the password in a
  # file: postgres://cityproof@db1,db2/trillian?passfile=/etc/cityproof/pgpass
  # For Galera: mariadb://cityproof@127.0.0.1:3307/cityproof?password_file=FILE
  database: ""
  # host:port of Trillian's log server.
  trillian: ""
  # The certificate that vouches for that server. Empty: no TLS.
  trillian_ca: ""

# The public port: tiles, bodies, REST, pages, health.
http:
  # The host:port to listen on.
  listen: 127.0.0.1:8080

# gRPC for other nodes and for programs.
grpc:
  # The host:port to listen on.
  listen: 127.0.0.1:9090
  # The host:port that others use. Empty: the same as listen.
  public: ""
  # The address that a request to join names for other members' nodes. Set it if public
  # is a proxy that ends TLS, because nodes know each other by their TLS keys. Empty: public.
  gossip: ""

# Encryption of http and grpc: certificate files, or autocert, or neither when a proxy
# in front does it. Certificate files are read again on SIGHUP.
tls:
  # The PEM file with the chain of certificates.
  certificate: ""
  # The PEM file with the certificate's private key.
  key: ""
  # Certificates that the node gets and renews itself (ACME).
  autocert:
    # Host names to get certificates for.
    hosts: []
    # Adds the host of the first member's url, and that of desks if desks_folder is set.
    # cityproof-node pilot --https sets it. With either, you accept the authority's terms.
    own_hosts: false
    # Folder that keeps them.
    cache: ""
    # Where the certificate authority writes to.
    email: ""
    # The authority's directory. Empty: Let's Encrypt.
    directory: ""
    # An address such as ":80" that sends plain HTTP on to https, and answers the
    # authority's challenges. Empty: none, and the authority must reach port 443.
    redirect: ""

# Metrics, profiles, log level: unix:PATH or 127.0.0.1:PORT, never public.
# Empty: off.
debug:
  # The socket or address to listen on.
  listen: ""

# log/slog to standard error.
log:
  # debug, info, warn or error.
  level: info
  # text or json.
  format: text

# What one publisher and all readers may ask for.
limits:
  # How many declarations one publisher key may publish in an hour. Too low: a register
  # can't be imported in one run. Too high: a stolen key fills the disk. 0 means the default.
  statements_per_hour: 20000
  # How many bytes one publisher key may publish in a day. 0 means the default.
  bytes_per_day: 1073741824
  # Open connections on each public port, about 30 KiB each. On a full port the
  # address with the most connections loses its longest idle one. That address
  # itself, such as a proxy, is refused until one has been idle for a second.
  # A witness in a large alliance should allow a few for each member.
  connections: 1024
  # How long one request may take, reading it included. A batch or an
  # attachment may take ten times as long.
  request_timeout: 30s

# Which logs outside the alliance this node cosigns.
witness:
  # Verifier keys (c2sp.org/signed-note) of logs outside the alliance that this node
  # witnesses too, at URL/witness/add-checkpoint. Where a log has several keys, all
  # must sign.
  extra_logs: []
  # Only for the demo: sign extra_logs with the key that root.json names. If such a
  # log ever joined the alliance, its unchecked heads would count there.
  demo_shares_key: false
  # Up to 8 lists of a public witness network (https://), read daily. This node
  # witnesses their logs too, up to 4,000. A list can only add logs: see docs/witnesses.md.
  log_lists: []
  # Who runs this witness, for URL/witness/about. Empty: the member's id and url.
  operator: ""

# Who cosigns the logs of members that are in no alliance: see docs/witnesses.md.
witnesses:
  # A c2sp.org/tlog-policy file, read at the start. The node copies its witnesses and
  # quorum into trust.json. Empty: nobody is asked, and no receipt is final.
  policy: ""
  # The most requests to one witness for one log in 24 hours, 12 to 86400. Don't raise
  # it above what you told the witnesses. Too low: receipts become final later.
  requests_per_day: 100

# A file that merges the names of organisations, and gives them a kind and a region:
# see docs/reference/organisations.md. It is read at the start. Empty: only names that differ
# in case, spaces or final dots are merged.
organisations: ""

# Only for a pilot (docs/pilot.md): the folder with a node's folder for each city. This
# node serves them all, and notices new ones while it runs. Empty: this is no pilot.
cities: ""

# The address of served desks (docs/served-desks.md), such as https://desks.town.example.
# Invitations and reminders then lead there. A lone city must set it, because only then do
# its pages say who else can sign. Empty: officers use their own computers.
desks: ""

# The folder of the served desks, if a pilot runs them itself; cityproof-node pilot --serve-desks
# sets it. Empty: whoever gave the address in desks runs cityproof desks there.
desks_folder: ""

# Where the node backs itself up: see docs/backups.md. cityproof-node set-backup writes both
# lines. A running node follows a change within seconds.
backup:
  # A folder of its own on another disk. A node that can't read it at its start signs nothing.
  # Empty: the node has no backup, which at a public address is a fault. none: that is your choice.
  folder: ""
  # The public half of the age key on the printed sheet. With any other key here, that
  # sheet no longer opens the backup.
  recipient: ""

# The addresses of those who keep a copy with cityproof-node follow. The list is public.
# After an erasure, an officer's desk and cityproof erasures ask each of them for the text.
copies: []

# Bounds of the copies that this node keeps of other members' logs (members: mirror).
# 0 means the default.
mirror:
  # Origins of the logs that this node copies, where it is no witness and the alliance
  # has more than 100 members; it goes on with the copies that it has. In a smaller one, and
  # as a witness, it copies all.
  logs: []
  # How much the copy of one log may grow in a day (UTC), in bytes. Beyond it the node
  # fetches nothing more of that log and does not cosign it as a mirror until the next
  # day; its answer, its log and cityproof_mirror_stopped_logs say so. Too low: a busy
  # city's heads are not final. Too high: one city's junk fills the disk.
  daily_bytes_per_log: 4294967296
  # What all copies may take on the disk, in bytes. No log can fill it for the others:
  # an eighth is reserved, in parts that shrink with the order of admission. In the rest
  # a copy grows freely while there is room, and then small logs get a daily share.
  # A log that is stopped is told as above: raise this then.
  max_disk_bytes: 107374182400
  # How fast copies are fetched, all together, in bytes per second on average. Logs
  # that are fetched at the same time have equal parts: none waits for another.
  max_bytes_per_second: 33554432

# How often the log writes down its newest final head, also when nothing changed. It
# is the log's clock and its heartbeat: 2 hours without one are shown in amber, a day
# in red. At least 1s; longer than an hour makes every log time as vague.
anchor:
  # The time between two such entries, which are called anchors.
  interval: 1h
  # How often a city's log does so while nothing waits for an anchor (docs/running.md):
  # 12h, as init writes, or a time that divides it. Readers then allow 14 hours. Left
  # out, 0, or with an interval under a minute: the interval always holds.
  quiet: 12h

# How this node reaches the other members of its alliance.
peers:
  # Let it connect to addresses of this machine and of private networks. Never where
  # strangers may join: their entry could make this node knock at your own doors.
  allow_private: false
  # How often it asks for the registry's news. At least 100ms.
  poll: 10s
  # How often it exchanges with three other members what it knows of all logs. At
  # least 100ms.
  gossip: 10s

# Whom to tell when a condition that cityproof-node status lists begins or ends. Each way
# that is set is used; the node's own log has the alarm too. None set: nobody is woken.
alerts:
  # Gets {"subject": …, "text": …} by POST.
  webhook: ""
  # For a chat: slack, mattermost, teams, discord or ntfy; empty: json.
  webhook_format: ""
  # Is run with the subject as its last argument and the text on its input.
  command: []
  # The mail server, which also sends reminders, and who gets alarms.
  mail:
    # Its host:port. Empty: localhost:25. Login links and invitations go to another machine
    # only over TLS, unless this begins with cleartext://.
    server: ""
    # The sender's address.
    from: ""
    # The addresses that get alarms.
    to: []
    # A file with a user name and a password on two lines, if the server wants them.
    login_file: ""

# The node reads again, all the time, what it has stored, and compares every entry,
# tile, body and attachment with its hash, and those of the logs that it mirrors. What
# is damaged is not served and is fetched from other mirrors, by its hash; while the
# city's own log is damaged, readyz and the metrics cityproof_scrub_* say so, and no
# declarations are taken. cityproof_mirror_damages counts what is damaged in copies.
scrub:
  # How long it takes to read everything once; at least 1s. "off": never. Too long:
  # a byte that rots is found when the good copies are gone. Too short: the disk is
  # busy with it. It goes on where it was after a restart.
  period: 24h
  # Never more than this, whatever the period; 0 means the default.
  max_bytes_per_second: 33554432
