// Package blockserver is a process of its own that serves snapshots to the guests of its host, by NBD, as long as their
// volumes' files do not have all of them yet. See DESIGN.md.
package blockserver

// Disk is a snapshot that is served in the place of what a volume's file still lacks.
type Disk struct {
	Name    string   // the volume's id
	Sockets []string // where it is served
	// Open are those of Sockets that a guest's QEMU connects to, which is another user's.
	Open []string

	Location   string // of the repository, as the agent has it
	Repository string // its id
	Snapshot   string
	Key        []byte // that the snapshot's blocks are sealed with
}

// request is what the agent sends, one at a time.
type request struct {
	Environment []string // variables with the keys of buckets, as os.Environ has them
	Serve       *Disk
	Drop        string // a disk's name
}

// answer is the server's.
type answer struct {
	Error   string // why it could not be done
	Problem string // what is wrong with the reads of the disk now, such as that the repository is away
}
