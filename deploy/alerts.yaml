# Prometheus alerting rules for a node that is scraped as the job "cityproof".
# They are optional: the node tells of the same faults itself, unless it is down.
# docs/runbook.md has a section for each. A warning can wait for the next working day.
#
# The tests named in this file cause each fault and recover from it. Run one with
# CITYPROOF_LONG=1 go test ./... -run NAME. Titles in quotes are sections of docs/runbook.md.
#
# Tests of "Conditions": TestConditionIsToldOnceRemindedOfAndEnded,
#   TestManyTownsWithOneCauseAreOneMessage, TestStatusNeverTakesAnOldListForThePresentOne.
# Tests of "Storage has halted": TestT44NothingStaysHalfAliveAfterAFullDisk,
#   TestOnlyAWriteWithoutRoomIsAFullDisk.
# Tests of "A witness's gRPC port does not answer": TestClosedPortIsToldFromAnOpenOne.
# Tests of "The store is lost": TestLastWriterOutlivesItsStore, TestWhicheverMachineWritesKeepsTheOneBackup,
#   TestFormerWriterKeepsNoIndexAndCannotBeAdoptedAlone,
#   TestSecretariatTakesOverAndOutlivesItsStore.
# Tests of "The store and its last writer are lost":
#   TestAllianceBringsBackALogThatLostItsStoreAndWriter.
# Tests of "Two histories": TestFormerWriterKeepsTheHistoryThatTheDatabaseLost.
groups:
  - name: cityproof
    rules:
      # Tests: TestI1T44NothingReceiptedIsLostWhenTheNodeIsKilled,
      #   TestI2LostDiskComesBackFromTheOthers, TestStandbyTakesOverLogAndWitness.
      - alert: CityproofDown
        expr: up{job="cityproof"} == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: The node does not answer.
      # Tests: TestT44FullDisk, TestT34NothingIsSignedBeforeTheQuorumAnswers,
      #   TestI2ClonedNodeSignsNothingUntilItIsAdopted, TestI1StoreLosesNothingWhenAnythingIsKilled.
      # Tests of "The database waits for its standby":
      #   TestNodesSayThatTheDatabaseWaitsForItsStandby,
      #   TestOperatorHearsOfADatabaseWithoutAStandby.
      - alert: CityproofReadOnly
        expr: cityproof_log_read_only > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: Nobody can publish. /readyz says why.
      # Tests: TestI1EveryNodeIsKilledWhileACityPublishes, TestHoldersReplaceLostWitnesses.
      - alert: CityproofNotFinal
        expr: cityproof_log_size offset 10m > cityproof_log_final_size
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: Entries have waited ten minutes for the witnesses. Run cityproof alliance status.
      # Tests: TestOperatorHearsOfLostKeysAndSilentWitnesses.
      - alert: CityproofNotCosigned
        expr: cityproof_log_not_cosigned > 0
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: The witnesses don't sign this log, so it gets no anchors. The node's messages say why.
      # Tests: TestOperatorHearsOfLostKeysAndSilentWitnesses.
      # Tests of "All witnesses have been replaced": TestStrandedNodeAndReaderAreToldTheWayOut.
      - alert: CityproofNoQuorum
        expr: cityproof_witnesses_spare < 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Too few witnesses answer this node, so nothing becomes final. Run cityproof alliance status.
      # Tests: TestExpiryIsToldWithCommandsThatEndIt, TestAlertsAndDashboardNameRealMetrics,
      #   TestShortLife.
      - alert: CityproofRootExpires
        expr: cityproof_root_expires_timestamp_seconds - time() < 30 * 24 * 3600
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: root.json expires within 30 days. The root holders must sign the next version.
      # Tests: TestAlertsAndDashboardNameRealMetrics, TestT44FullDisk.
      - alert: CityproofDiskLow
        expr: cityproof_disk_free_bytes < 1024 * 1024 * 1024
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Less than 1 GiB of disk is free. Make room before the pages and the log stop.
      # Tests: TestI6NodeDoesNotNeedItsIndex.
      - alert: CityproofPagesDown
        expr: cityproof_pages_down > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The public pages answer 503. Free at least 256 MiB of disk; they return within ten minutes, or at a restart.
      - alert: CityproofMessagesFail
        expr: cityproof_messages_failing > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: An alarm, a reminder or an invitation does not get through. The node's log says which way fails.
      - alert: CityproofBackupOld
        expr: time() - cityproof_backup_timestamp_seconds > 3600
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: No backup of the node's logs has succeeded for an hour.
      - alert: CityproofCityClosed
        expr: cityproof_cities_closed > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A pilot can't open the folder of one of its cities, and serves the others. The node's log names it.
      # Tests: TestWitnessIsReportedOnlyIfItCannotSign,
      #   TestOperatorHearsOfLostKeysAndSilentWitnesses, TestT22ClockTenYearsOff,
      #   TestI2LostDiskComesBackFromTheOthers.
      # Tests of "A clock was ahead": TestT22WitnessesThatSignedAheadComeBack.
      - alert: CityproofWitnessDown
        expr: cityproof_witness_down > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: This node's witness and mirror sign nothing. See the node's log and cityproof alliance status.
      # Tests: TestRottenFilesComeBackFromTheOthers, TestLostDataOfALoneNodeComeBackFromItsBackup,
      #   TestI1StoreLosesNothingWhenAnythingIsKilled.
      - alert: CityproofDamage
        expr: cityproof_scrub_damages > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Stored data are damaged and not mended yet.
      # Tests: TestT45FullDiskStopsACopy.
      - alert: CityproofMirrorStopped
        expr: cityproof_mirror_stopped_logs > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Another city's log is no longer copied.
      # Tests: TestT14ForkedLogIsInDoubtUntilItIsSettled.
      - alert: CityproofEvidence
        expr: cityproof_evidence > 0
        for: 0m
        labels:
          severity: critical
        annotations:
          summary: There is a proof of misbehaviour. Run cityproof evidence list.
      # Tests: TestI2TwoWritersMakeOneHistory, TestI1WriterGivesBackWhatTheDatabaseLost,
      #   TestStandbyTakesOverLogAndWitness.
      - alert: CityproofNoWriter
        expr: count(cityproof_standby_stuck) > 0 unless count(cityproof_log_size)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: Only standbys run. Their /readyz says why none takes over.
      - alert: CityproofStandbyStuck
        expr: cityproof_standby_stuck > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A standby can't take over, because it lacks the store or a key.
      # Tests: TestOperatorHearsOfADatabaseWithoutAStandby.
      - alert: CityproofStoreAlone
        expr: cityproof_store_alone > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The database confirms writes without a second server.
