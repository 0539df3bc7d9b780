package mutation

// edit replaces the only place where from is found.
type edit struct{ from, to string }

// mutant is the engine without one of its safeties.
type mutant struct {
	name  string
	file  string // below the repository
	edits []edit
	tests []string // packages, and what of them to run
	run   string
}

const (
	logstore    = "./internal/ledger/logstore"
	ledger      = "./internal/ledger"
	recheck     = "./internal/ledger/recheck"
	signingkey  = "./internal/ledger/signingkey"
	bodystore   = "./internal/ledger/bodystore"
	integration = "./integration"
	engine      = "I1|I3|Model|Group|FirstLeafHash|Serves|Damage|Fsck"
)

var mutants = []mutant{
	// Deduplication.
	{"identities are not looked up", "internal/ledger/logstore/lookup.go",
		[]edit{{"func(k *known, index uint64) { k.index, k.repeat = index, true }", "func(*known, uint64) {}"}}, []string{logstore}, engine},
	{"identities are not stored", "internal/ledger/logstore/commit.go",
		[]edit{{"put(pebbledb.PrefixIdentity,", "put(pebbledb.PrefixScratch,"}}, []string{logstore}, engine},
	{"duplicates within one commit are not seen", "internal/ledger/logstore/commit.go",
		[]edit{{"at, repeat = c.identities[identity]", "_ = c.identities"}}, []string{logstore}, engine},
	{"a refused group's identities stay", "internal/ledger/logstore/commit.go",
		[]edit{{"delete(c.identities, r.group.Leaves[i].Identity)", "_ = i"}}, []string{logstore}, engine},

	// Look-ups by hash.
	{"leaf hashes are not stored", "internal/ledger/logstore/commit.go",
		[]edit{{"if !isFirst {", "if !isFirst || leaf != nil {"}}, []string{logstore}, engine},
	{"a leaf hash names its last leaf", "internal/ledger/logstore/commit.go",
		[]edit{{"if !isFirst {", "if !isFirst && false {"}}, []string{logstore}, engine},
	{"indexes are one too large", "internal/ledger/logstore/commit.go",
		[]edit{{"first+uint64(leaf))", "first+uint64(leaf)+1)"}}, []string{logstore}, engine},

	// Durability.
	{"the entries' file is not synced", "internal/ledger/entrystore/writer.go",
		[]edit{{"errors.Join(w.file.SyncData(), v.copies.drop(b))", "errors.Join(nil, v.copies.drop(b))"}}, []string{logstore}, engine},
	{"a small commit keeps no copy of its entries", "internal/ledger/entrystore/writer.go",
		[]edit{{"v.copies, err = v.copies.add(b, first, w.buf)", "_ = first"}}, []string{logstore}, engine},
	{"copies are dropped without a sync", "internal/ledger/entrystore/copies.go",
		[]edit{{"maxCopies = 256 << 10", "maxCopies = 0"}, {"maxCopy   = 32 << 10", "maxCopy   = 1 << 30"}}, []string{logstore}, engine},
	{"copies are not restored", "internal/ledger/entrystore/writer.go",
		[]edit{{"_, err = w.file.WriteAt(c.data, int64(c.start))", "_ = c.start"}}, []string{logstore}, engine},
	{"the name of a new entries' file is not synced", "internal/ledger/entrystore/writer.go",
		[]edit{{"errors.Join(dir.Sync(), dir.Close())", "dir.Close()"}}, []string{logstore}, engine},
	{"batches are not synced", "internal/ledger/pebbledb/db.go",
		[]edit{{"d.pebble.ApplyNoSyncWait(b, pebble.Sync)", "d.pebble.Apply(b, pebble.NoSync)"}, {"if err := b.SyncWait(); err != nil {", "if err := error(nil); err != nil {"}},
		[]string{logstore}, engine},
	{"a failed sync of a batch is overlooked", "internal/ledger/pebbledb/db.go",
		[]edit{{"// The fence hides errors of the log from Pebble: this is where they come out.\n\treturn d.fence.err()", "return nil"}}, []string{logstore}, "Failed|I1|Halt"},
	{"a commit is shown before its sync", "internal/ledger/logstore/commit.go",
		[]edit{{"err = l.db.SyncWait(a.batch)", "l.head.Store(a.head)\n\t\t\terr = l.db.SyncWait(a.batch)"}}, []string{logstore}, engine},
	{"a repeat is answered before its first is durable", "internal/ledger/logstore/commit.go",
		[]edit{{"\tl.applied <- done\n", "\tif done.batch == nil {\n\t\tfor _, r := range done.waiting {\n\t\t\tr.accept(l.head.Load())\n\t\t}\n\t\treturn\n\t}\n\tl.applied <- done\n"}},
		[]string{logstore}, engine},
	{"a commit begins where the last durable one ended", "internal/ledger/logstore/commit.go",
		[]edit{{"c.next = c.log.edge.Size()", "c.next = c.log.head.Load().size"}}, []string{logstore}, engine},

	// What is read.
	{"entries are not compared with the tree", "internal/ledger/logstore/read.go",
		[]edit{{"if proof.LeafHash(entry) != nodes.Hashes()[from+i] {", "if false && proof.LeafHash(entry) != nodes.Hashes()[from+i] {"}}, []string{logstore}, engine},
	{"tiles are not compared with the tree", "internal/ledger/logstore/tilecache.go",
		[]edit{{"if nodes.Root() != want {", "if false && nodes.Root() != want {"}}, []string{logstore}, engine},
	{"a tile computed from below is not compared", "internal/ledger/logstore/tilecache.go",
		[]edit{{"nodes := tile.NewExpanded(hashes); nodes.Root() == want", "nodes := tile.NewExpanded(hashes); nodes.Root() == want || true"}}, []string{logstore}, engine},
	{"bodies are not hashed when read", "internal/ledger/bodystore/store.go",
		[]edit{{"if got := sha256.Sum256(content); got != hash {", "if got := sha256.Sum256(content); false && got != hash {"}}, []string{bodystore}, "."},

	// Signing.
	{"nothing is computed again before signing", "internal/ledger/cover.go",
		[]edit{{"if err := l.secondPath.Check(ctx, size, root); err != nil {", "if err := error(nil); err != nil {"}}, []string{ledger}, "I2|SecondPath"},
	{"the second path does not look at copies", "internal/ledger/recheck/checker.go",
		[]edit{{"if err := c.checkCopy(b); err != nil {", "if err := error(nil); err != nil {"}}, []string{recheck, ledger}, "I2|SecondPath"},
	{"the second path does not look at indexes", "internal/ledger/recheck/checker.go",
		[]edit{{"if err := c.checkIndexes(b[2:], leaf); err != nil {", "if err := error(nil); err != nil {"}}, []string{recheck}, "I2|SecondPath"},
	{"lastsigned is not synced", "internal/ledger/signingkey/state.go",
		[]edit{{"tmp.Sync(), tmp.Close()", "tmp.Close()"}}, []string{signingkey, integration}, "I2"},
	{"the directory of lastsigned is not synced", "internal/ledger/signingkey/state.go",
		[]edit{{"if err := s.syncFile(\".\"); err != nil {\n\t\t\t\treturn err\n\t\t\t}\n\t\t\ts.last = note", "s.last = note"}}, []string{signingkey, integration}, "I2"},
	{"lastsigned is not compared before it is replaced", "internal/ledger/signingkey/state.go",
		[]edit{{"{\"compare\", func() error { return s.holds(s.last) }},", "{\"compare\", func() error { return nil }},"}}, []string{signingkey, ledger}, "I2"},

	// Erasing.
	{"erasures do not wait for a reader", "internal/ledger/pebbledb/purge.go",
		[]edit{{"d.pebble.Metrics().Snapshots.Count > 0", "false"}}, []string{bodystore}, "Erase"},
}
