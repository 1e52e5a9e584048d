package sitecopy

// Op is what the leader asks of a host.
type Op string

// The operations on a store, which is a directory with the copies of one site.
const (
	OpCreate  Op = "create"  // create the store, or take over an existing one
	OpList    Op = "list"    // the copies and the space that they use
	OpGet     Op = "get"     // the blob Ref
	OpPut     Op = "put"     // the blob that comes with the request
	OpMissing Op = "missing" // what the copy Ref lacks
	OpCommit  Op = "commit"  // record Copy, if nothing of it is missing
	OpSweep   Op = "sweep"   // forget the copies Expired, and delete the blobs that no copy needs
	OpScrub   Op = "scrub"   // read the blobs of Shard again, and delete those that are damaged
	OpCheck   Op = "check"   // look for all blocks of the snapshot Folder in the copy Ref
	OpDestroy Op = "destroy" // delete the store
)

// The operations on a snapshot repository, from which a copy is sent.
const (
	OpIndexFolder   Op = "index-folder"   // list Folder, or only the files Only
	OpIndexSnapshot Op = "index-snapshot" // list the files that the snapshot Folder needs
	OpRead          Op = "read"           // the file or the index Ref
	OpTidy          Op = "tidy"           // forget the digests of files that no longer exist
)

// Shards is the number of parts in which a store is scrubbed.
const Shards = 256

// Request is one operation. Each operation uses only some of the fields.
type Request struct {
	Op Op `json:"op"`

	// Site names the store. Dir is the directory in which OpCreate puts it, and empty means the host's data directory.
	Site string `json:"site,omitempty"`
	Dir  string `json:"dir,omitempty"`
	// Portable means that the store is Dir itself, on a disk that is carried to another site.
	Portable bool `json:"portable,omitempty"`
	// Quota is the most bytes that the store may use. Zero means that only the disk limits it.
	Quota int64 `json:"quota,omitempty"`

	Ref     Ref      `json:"ref,omitzero"`
	Copy    Copy     `json:"copy,omitzero"`
	Expired []Digest `json:"expired,omitempty"`
	Shard   int      `json:"shard,omitempty"`

	Folder string   `json:"folder,omitempty"`
	Only   []string `json:"only,omitempty"`
	// Key is the key of the folder's files. With it, a damaged file is found before it is sent.
	Key []byte `json:"key,omitempty"`
}

// Reply is the result of a Request. A blob travels beside it.
type Reply struct {
	Failure *Failure `json:"failure,omitempty"`

	Dir     string  `json:"dir,omitempty"` // of the store
	Copies  []Copy  `json:"copies,omitempty"`
	Used    int64   `json:"used,omitempty"`
	Missing Missing `json:"missing,omitzero"`
	Groups  []Group `json:"groups,omitempty"`
	// Damaged names the files or blobs that could not be read. OpCheck has at most one message here.
	Damaged []string `json:"damaged,omitempty"`
	// Size is the size in bytes of the disk that OpCheck has checked.
	Size int64 `json:"size,omitempty"`
}
