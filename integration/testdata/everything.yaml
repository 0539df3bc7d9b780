# What BenchmarkEverything does. The type walkPlan explains the keys, and walker.writeFiles makes the tables.

files:
  town/cityproof.yaml: |
    city: nl-town
    node: $URL/nl-town
    language: en
    country: NL
    accountable: Town hall
    contact: open@town.example
  neighbour/cityproof.yaml: |
    city: nl-neighbour
    node: $URL/nl-neighbour
    language: en
    country: NL
    accountable: Village hall
    contact: open@neighbour.example
  town/quay.yaml: |
    deployment: quay
    name: Cameras on the quay
    summary: Cameras count the boats.
    type: camera_system
    sector: safety_resilience_infrastructure
    status: in_use
    starts_on: 2024-05
    space: public_space
    senses_people: no
    tech: [video_camera]
    impact: low
    purpose: safety_security
    purpose_text: Counting boats
    units: 2
    sites: cameras.csv
    withheld: {field_path: deployment.units, reason: security}
  town/cameras.mapping.yaml: |
    public: file
  town/harbour.yaml: |
    deployment: harbour
    name: Cameras in the harbour
    sites: cameras.csv
  town/air.yaml: |
    deployment: air
    name: Air sensors of Jan Smit
    summary: Two sensors measure fine dust.
    type: sensor_network
    sector: safety_resilience_infrastructure
    status: in_use
    starts_on: 2024-05
    space: public_space
    senses_people: no
    tech: [air_quality]
    impact: low
    purpose: safety_security
    purpose_text: Warning of smog
  town/signs.yaml: |
    pledge: pledge
    nickname: signs
    text: We put up signs.
    consequence: none
    due: $PAST
  town/none.yaml: |
    declares_none: [FaceRecognition]
    since: 2020
  town/typo.yaml: |
    amend: quay
    reason: A typo.
    set: {summary: Cameras count the ships.}
  pilot/secretariat/request.yaml: |
    notice: report_request
    requested_year: $YEAR
    due_on: $FUTURE
    text: Tell us what you did.

# The cameras are dep/1 and the sensors dep/2. The table's systems follow.
earlier:
  - who: town
    jobs:
      - {run: cityproof-node invite nl-town --dir $PILOT, want: '(http\S+#\S+)'}
      - {run: cityproof join-request $KEPT --name Town --plain --yes}
      - {run: cityproof publish quay.yaml air.yaml signs.yaml --yes}
      - {run: cityproof import table systems.csv --mapping systems.yaml --update --yes}
  - who: neighbour
    jobs:
      - {run: cityproof-node invite nl-neighbour --dir $PILOT, want: '(http\S+#\S+)'}
      - {run: cityproof join-request $KEPT --name Neighbour --plain --yes}
      - {run: cityproof import table systems.csv --mapping systems.yaml --update --yes}

site:
  - /en/
  - /en/search?q=check
  - /en/new?since=2020-01-01
  - /en/changes
  - /en/records
  - /en/records/nl-town/dep/1
  - /en/records/nl-town/dep/1/revisions
  - /en/records/nl-town/dep/1/places
  - /en/shared
  - /en/erased
  - /en/map
  - /en/undeclared
  - /en/services
  - /en/cities
  - /en/cities/nl-town
  - /en/compare?city=nl-town&city=nl-neighbour
  - /en/organisations
  - /en/who-uses-what
  - /en/commitments
  - /en/overdue
  - /en/board
  - /en/reports
  - /en/policies
  - /en/findings
  - /en/scores
  - /en/rules
  - /en/about
  - /en/cities/nl-town/asked
  - /en/cities/nl-town/badge
  - /en/records/nl-town/dep/1/sign
  - /en/rules/O-01
  - /en/promises
  - /en/scores/trend
  - /en/reports/summary
  - /en/records/nl-town/dep/1/start
  - /en/verify
  - /sitemap.xml

errands:
  # Each begins by reading the logs, which later jobs have at hand.
  - who: town
    first: true
    jobs:
      - {get: /, note: first}
  - who: secretariat
    first: true
    jobs:
      - {get: /, note: first}
  - who: reader
    first: true
    jobs:
      - {run: cityproof use $URL --yes}
      - {run: cityproof search check, note: first}

  # A reader
  - {who: reader, jobs: [{run: cityproof search quay, want: dep/1}]}
  - {who: reader, jobs: [{run: cityproof query SELECT(count(*))FROM(deployment)}]}
  - {who: reader, jobs: [{run: cityproof show nl-town/dep/3}]}
  - {who: reader, jobs: [{run: cityproof history nl-town/dep/3}]}
  - {who: reader, jobs: [{run: cityproof diff nl-town/dep/3}]}
  - {who: reader, jobs: [{run: cityproof changes}]}
  - {who: reader, jobs: [{run: cityproof commitments, want: signs}]}
  - {who: reader, jobs: [{run: cityproof audit, want: "TRUE"}]}
  - {who: reader, jobs: [{run: cityproof watch --once --state watched}]}
  - {who: reader, jobs: [{run: cityproof export --out all.csv, note: csv}]}
  - {who: reader, jobs: [{run: cityproof export --out all.xlsx, note: xlsx}]}
  - {who: reader, jobs: [{run: cityproof export --out all.jsonl, note: jsonl}]}
  - {who: reader, jobs: [{run: cityproof export --out all.jsonld, note: jsonld}]}
  - {who: reader, jobs: [{run: cityproof export --out all.sqlite, note: sqlite}]}
  - {who: reader, jobs: [{run: cityproof archive copy --lang en}]}
  - {who: reader, jobs: [{run: cityproof dossier nl-town/dep/3 --out record.html}]}
  - {who: reader, jobs: [{run: cityproof dossier nl-town --commitments --out promises.html, note: commitments}]}
  - who: reader
    jobs:
      - {run: cityproof dossier nl-town --absent-word zeppelin --out absent.html, note: absent word}
      - {run: cityproof verify absent.html}
      - {run: cityproof-verify --root $PILOT/secretariat/root.json absent.html}
  - {who: reader, jobs: [{run: cityproof findings, want: O-30}]}
  - {who: reader, jobs: [{run: cityproof scores, want: nl-town}]}
  - {who: reader, jobs: [{run: cityproof policies}]}
  - {who: reader, jobs: [{run: cityproof rules}]}
  - {who: reader, jobs: [{run: cityproof alliance status}]}
  - {who: reader, jobs: [{run: cityproof alliance show nl-town}]}
  - {who: reader, jobs: [{run: cityproof alliance report $YEAR --partial --out year.html}]}
  - {who: reader, jobs: [{run: cityproof evidence list --node $URL}]}
  - {who: reader, jobs: [{run: cityproof help erase a name}]}
  - who: reader
    jobs:
      - {run: cityproof rules export book}
      - {run: cityproof rules check book}
  - {who: reader, jobs: [{run: cityproof version}]}
  - {who: reader, jobs: [{run: cityproof commands}]}
  - {who: reader, jobs: [{run: cityproof schema}]}
  - {who: reader, jobs: [{run: cityproof completion bash}]}
  - {who: reader, jobs: [{run: cityproof completion fish}]}
  - {who: reader, jobs: [{run: cityproof completion powershell}]}
  - {who: reader, jobs: [{run: cityproof completion zsh}]}

  # A town's officer reads at her desk.
  - {who: town, jobs: [{get: /}]}
  - {who: town, jobs: [{get: /language/en, lands: /}]}
  - {who: town, jobs: [{get: /records}]}
  - {who: town, jobs: [{get: /start}]}
  - {who: town, jobs: [{get: /lost}]}
  - {who: town, jobs: [{get: /waiting}]}
  - {who: town, jobs: [{get: /undeclared}]}
  - {who: town, jobs: [{get: "/from?q=check"}]}
  - {who: town, jobs: [{get: /others/assessed}]}
  - {who: town, jobs: [{get: /others/unlisted}]}
  - {who: town, jobs: [{get: /report/$YEAR}]}
  - {who: town, jobs: [{get: /bring}]}
  - {who: town, jobs: [{get: /findings}]}
  - {who: town, jobs: [{get: /progress, save: progress.json}]}
  - {who: town, jobs: [{get: /help}]}
  - {who: town, jobs: [{get: /help/desk}]}
  - {who: town, jobs: [{get: /filings}]}
  - {who: town, jobs: [{get: /filings/gdpr-30}]}
  - {who: town, jobs: [{get: "/filings/gdpr-30?as=xlsx", save: record.xlsx}]}
  - {who: town, jobs: [{get: /filings/nl-algorithm-register}]}
  - {who: town, jobs: [{get: "/filings/nl-algorithm-register?as=html", save: algorithms.html}]}
  - {who: town, jobs: [{get: /filings/eu-ai-act}]}
  - {who: town, jobs: [{get: "/filings/kr-cctv?as=csv", save: cctv.csv}]}
  - {who: town, jobs: [{get: /new/camera}]}
  - {who: town, jobs: [{get: /drafts/harbour/places, save: places.json}]}
  - {who: town, jobs: [{get: /reveal/dep/1}]}
  - {who: town, jobs: [{get: /erase/dep/3}]}
  - {who: town, jobs: [{get: /erase/column/f0b79231, want: Records that have it}]} # The id is that of the column Description.
  - who: town
    jobs:
      - {get: /change/dep/1, lands: /drafts/change-dep-1}
      - {get: /drafts/change-dep-1/ask/*}
      - {get: /drafts/change-dep-1/withhold}
      - {get: /drafts/change-dep-1/suspend}
  - who: town
    jobs:
      - {post: /drafts/change-dep-4/withdraw, lands: /drafts/change-dep-4/ask/*}
      - {post: /drafts/change-dep-4/discard, lands: /}
  - {who: town, jobs: [{post: /drafts/change-dep-5/imported, lands: /drafts/change-dep-5}]}
  - who: town
    jobs:
      - {get: /complete}
      - {post: /complete, lands: /drafts/completion/table}
      - {post: /drafts/completion/discard, lands: /}
  - who: town
    jobs:
      - {post: /bring, upload: cameras.csv, want: What may the public see}
      - {get: /columns}

  # She reads with the command.
  - {who: town, jobs: [{run: cityproof import table systems.csv --update --yes, want: Nothing to publish, note: unchanged}]}
  - {who: town, jobs: [{run: cityproof filing gdpr-30 --out filed.xlsx}]}
  - {who: town, jobs: [{run: cityproof filing nl-algorithm-register --out filed.json}]}
  - {who: town, jobs: [{run: cityproof new --from nl-neighbour/dep/1 ../reader/copied.yaml}]}
  - {who: town, jobs: [{run: cityproof codes tech camera}]}
  - {who: town, jobs: [{run: cityproof key doctor}]}
  - {who: town, jobs: [{run: cityproof approve}]}
  - {who: town, jobs: [{run: cityproof resend}]}
  - who: town
    jobs:
      - {run: cityproof receipt dep/3 --out receipts}
      - {run: cityproof receipt renew receipts/dep-3.receipt}
  - {who: town, jobs: [{run: cityproof receipt --all --out all-receipts, note: all}]}
  - who: town
    jobs:
      - {run: cityproof import table changed.csv --mapping systems.yaml --out drafts}
      - {run: cityproof validate drafts}
      - {run: cityproof fmt drafts --check}

  # The secretariat
  - {who: secretariat, jobs: [{get: /}]}
  - {who: secretariat, jobs: [{get: /admit}]}
  - {who: secretariat, jobs: [{get: /late, want: Town}]}
  - {who: secretariat, jobs: [{get: /late/nl-town}]}
  - {who: secretariat, jobs: [{get: /letters}]}
  - {who: secretariat, jobs: [{get: "/letters?file=1", save: letters.csv}]}
  - {who: secretariat, jobs: [{get: /policies}]}
  - {who: secretariat, jobs: [{get: /scores, want: Town}]}
  - {who: secretariat, jobs: [{get: "/round/report/$YEAR?partial=1"}]}
  - {who: secretariat, jobs: [{get: "/round/report/$YEAR?partial=1&file=1", save: report.html}]}
  - who: secretariat
    jobs:
      - {get: /checks}
      - {post: /checks, form: {all: "1"}, lands: /drafts/checks-*/check}
  - {who: secretariat, jobs: [{run: cityproof findings tell nl-town --root root.json}]}
  - {who: secretariat, jobs: [{run: cityproof findings check nl-town --root root.json}]}
  - who: secretariat
    jobs:
      - {run: cityproof publish request.yaml --root root.json --key keys/officer-1.key --yes --final}
      - {get: "/round?year=$YEAR"}
      - {get: /round/remind/$YEAR/nl-town}
  - {who: secretariat, jobs: [{run: cityproof policies ask open_data --by $FUTURE --root root.json --key keys/officer-1.key --yes}]}
  - who: secretariat
    jobs:
      - {run: cityproof scores publish --as-of $YESTERDAY --root root.json --key keys/officer-1.key --yes --final}
      - {run: cityproof findings list --root root.json}
      - {run: cityproof findings verify xx-secretariat/fin/1 --root root.json}
      - {get: /findings/xx-secretariat/fin/1}

  - {who: secretariat, jobs: [{run: cityproof findings publish nl-town --told $TOLD --root root.json --key keys/officer-1.key --yes --final}]}
  - {who: town, jobs: [{run: cityproof findings dispute xx-secretariat/fin/1 --text Wrong. --yes --final, want: '(not/\d+)'}]}
  - {who: secretariat, jobs: [{run: cityproof findings answer nl-town/$KEPT --text Right. --root root.json --key keys/officer-1.key --yes}]}

  # The town publishes.
  - who: town
    jobs:
      - {run: cityproof publish none.yaml --yes --final}
      - {run: cityproof amend typo.yaml --yes}
      - {run: cityproof reveal quay deployment.units --reason Over. --yes}
  - who: town
    jobs:
      - {run: cityproof withdraw signs --reason Done. --yes}
      - {run: cityproof reinstate signs --reason Undone. --yes}
  - who: town
    jobs:
      - {run: cityproof complaint send nl-town/dep/1 --text Why. --out why.ticket}
      - {run: cityproof complaint tray, want: 'ticket (\w+)'}
      - {get: /complaints, want: Why}
      - {run: cityproof complaint answer dep/1 --all --text Because. --yes --final}
      - {run: cityproof complaint check why.ticket, or_code: 3} # The log lists a ticket by the next day.
      - {run: cityproof complaint erase $KEPT --yes}
  - who: town
    jobs:
      - {run: cityproof erase dep/2 --keep-without Smit --all-revisions --ground personal_data --authority Council --reason Named. --yes}
      - {run: cityproof erasures, or_code: 1, want: dep/2} # A node may take a minute to obey.
      - {get: /erasures}
      - {get: /stoplist}
      - {get: /, note: after an erasure}
  - who: town
    jobs:
      - {post: /bring, upload: changed.csv, want: What has changed in your file}
      - {get: "/update?all=1", save: differences.csv}
      - {get: /update}
      - {post: /update, button: Sign and publish, form: {reason: The yearly review.}, lands: /drafts/*/done}
  - {who: town, jobs: [{run: cityproof import table systems.csv --update --reason Undone. --yes, note: a tenth changed}]}
  - who: town
    jobs:
      - {post: /bring, upload: further.csv, want: What may the public see}
      - {get: /columns/rows, save: rows.html}
      - {post: /columns, button: Continue, form: {case: other, rows.ours: "yes", rows.public: "yes", rows.have: "yes"}, lands: /drafts/further/check}
      - {get: /drafts/further/file, save: further.saved}
      - {get: /drafts/further/workbook}
      - {post: /drafts/further/workbook, save: questions.xlsx}
      - {post: /bring, upload: questions.xlsx, lands: /drafts/further/workbook/*}
      - {get: /, note: with a table's draft}
      - {get: /drafts/further/table}
      - {get: /drafts/further/check}
      - {post: /drafts/further/check, button: Sign and publish, lands: /drafts/further/done, want: It is public}
      - {get: "/drafts/further/file?receipt=1", save: further.saved}
  - who: newcomer
    jobs:
      - {run: cityproof keygen spare.key --plain}
      - {run: cityproof-node invite nl-newcomer --dir $PILOT, want: '(http\S+#\S+)'}
      - {run: cityproof join-request $KEPT --name Newcomer --plain --yes}

left_out:
  cityproof desk: The walk starts both desks with it, and counts their start with the first page.
  cityproof desks: &served It is the operator's. BenchmarkGate of internal/desk measures served desks.
  cityproof desks backup: *served
  cityproof desks change-address: *served
  cityproof desks link: *served
  cityproof desks restore: *served
  /files: Only a served desk has it, and it reads only the town's folder.
  cityproof try: &trial It serves the site's pages for a table, which it reads as import does.
  /try: *trial
  cityproof alliance admit: &registry It reads and writes only the registry, which does not grow with the records.
  cityproof alliance init: *registry
  cityproof alliance move: *registry
  cityproof alliance next-root: *registry
  cityproof alliance remove: *registry
  cityproof alliance replace: *registry
  cityproof alliance restore: *registry
  cityproof alliance sign: *registry
  cityproof alliance submit: *registry
  cityproof key approve: *registry
  cityproof key request: *registry
  cityproof key retire: *registry
  cityproof member change: *registry
  cityproof member leave: *registry
  cityproof key from-sheet: &passphrase It writes one key file, and its passphrase is slow on purpose.
  cityproof key protect: *passphrase
  cityproof evidence show: &evidence It needs a log that has signed two histories, and reads only that proof.
  cityproof evidence verify: *evidence
  cityproof observe accept: &observer It needs an observer's log. BenchmarkObserveGrowth measures a reading.
  cityproof observe add: *observer
  cityproof observe dismiss: *observer
  cityproof observe held: *observer
  cityproof observe run: *observer
  cityproof observe status: *observer
  cityproof observe try: *observer
  /checks/{city}: It needs a town whose node fails a check, and shows a result of POST /checks.
  GET /static/{name}: &file It sends a file that is in the program.
  GET /streetmap/{name}: *file
  GET /map.pmtiles: &streets It passes on the operator's street map, and the pilot has none.
  GET /tiles/{z}/{x}/{y}: *streets
  GET /columns/places: It sends what the page before has worked out, in the way of GET /drafts/{name}/places.
  POST /ticks: It saves one form in the officer's cache, and reads no record.
  POST /update/forget: It deletes one file from the officer's cache.
  POST /close: It ends the desk.
  /: It says that there is no such page.
