// Package store implements record.Store in one bbolt file. For a team, that file is a copy of logs in a bucket.
//
// A write that succeeded is durable, and a write that was refused left nothing. The store must never accept a write from a run
// that has lost its lock, give one resource to two records, or let damage look like a missing record.
//
// Start with Store.Read in store.go and Store.Write in fence.go. A write then goes through commit.go to tx.go, and a read through
// snapshot.go to view.go. keys.go lists what is stored. The files named team* are only used with a team store.
//
// # The folder
//
//	store.db     all data; mode 0600
//	hash.key     the key for hashing sensitive values (S32); mode 0600
//	store.wait   an empty file that waiting processes lock
//	events/      one NDJSON file per run, for watchers; not synced; at most 50 files and 64 MiB
//	emergency-*  evidence that could not be stored (S36)
//	.gitignore   keeps these files, and those that package app adds, out of git
//
// # Names
//
// A job is one caller's transaction, and a batch is the bbolt transaction that several jobs share. The session is this process's
// handle on the file, and a snapshot is a reader's private image of it. The copy is a team store's file on this machine.
// A lock on a stack is a record.Lock; it has nothing to do with the lock on the file.
//
// # Writing
//
// One goroutine commits all queued transactions together. It locks the file for at most maxLocked at a time, so a suspended process
// blocks others only if it stopped inside a commit. Their wait is bounded, and the error names that process.
// The bbolt handle stays open, and is reused if no other process has written since.
//
// # Reading
//
// A reader takes no lock, so a suspended one blocks nobody. It notes the transaction number, copies the pages, and checks the number
// again: bbolt does not overwrite a page of state N before it commits N+1. After two failed copies the reader locks store.wait,
// which makes the writer pause. A pause that was too short doubles, up to longestPause and a fifth of the writer's time.
//
// A process that has locked a stack reads too often for copies. It uses the open handle instead.
//
// All readers share one decoded list of each stack's runs, tombstones and journal; see shared_lists.go. In tests, Close panics if a
// reader has changed such a list. Plans are also decoded only once, but each reader gets a copy; see shared_plans.go.
//
// # Damage
//
// bbolt's pages have no checksums, so every value ends in a CRC-32C of its bucket, key and content. A changed byte then affects one record,
// and Check names it. Only Check finds a claim whose key changed, and nothing finds a file that was replaced by another valid one.
// A record or lock under a damaged key is reported in its own stack. All pages are checked before bbolt reads them,
// so a damaged file gives record.ErrDamaged instead of a crash or a hang. Nothing is repaired silently;
// only the copy of a team store is downloaded again.
//
// # Formats
//
// The schema rises when an older version would misread or drop what a newer one stores; see migrate.go. Schema 3 adds the table
// of sources, and schemas 4 to 9 add members to runs and records. Every older schema opens, and only the newest is written.
// A local store is migrated when it is opened for writing. A team store is read-only until Upgrade; see upgrade.go.
//
// # Team stores
//
// With Options.Team a commit is tried on the copy, appended to the stack's log (package teamlog), and then replayed into the copy
// like any other machine's entry. If another writer took the entry's number, the copy catches up and the commit is tried again.
// A commit takes one round trip, or two if it names a new resource.
// Beside the logs, the bucket has store.json with the ID and format, hash.key, and probes/ from the server test.
package store
