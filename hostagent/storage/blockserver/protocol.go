// Package blockserver is a separate process that serves snapshots to a host's guests over NBD, until their volumes'
// files have all the data. See DESIGN.md.
package blockserver

// Disk is a snapshot that supplies the blocks that a volume's file still lacks.
type Disk struct {
	Name    string   // the volume's id
	Sockets []string // where it is served
	// Open lists the Sockets that a guest's QEMU connects to. QEMU runs as another user.
	Open []string

	Location   string // of the repository, as the agent has it; for another site's copy, the directory of its store
	Login      []byte // of a bucket, as package bucketlogin encodes it
	Relay      string // instead of Location: the socket through which the agent reads another host's repository
	Repository string // its id
	Snapshot   string
	Key        []byte // encrypts the snapshot's blocks
}

// request is what the agent sends, one at a time.
type request struct {
	Environment []string // variables with the keys of buckets, as os.Environ has them
	Serve       *Disk
	Drop        string // a disk's name
}

// answer is the server's response.
type answer struct {
	Error   string // why the request failed
	Problem string // why reads of the disk currently fail, such as an unavailable repository
}
