package model

import "time"

// DiskImport says where the file of a disk is that a snapshot is made of, and how far that is. The zero value is any other
// snapshot's.
type DiskImport struct {
	URL    string   // http or https
	Reach  []string // networks that it may be in, besides the internet
	Place  string   // the bucket that the file is in: a folder's path, or a URL such as s3://bucket?endpoint=https://host
	Object string   // the file's name in the bucket
	Digest string   // of an image that the servers have

	Format   string // that the disk must have; empty: any
	Bootable bool   // something must be able to boot from it

	// What follows is written by the lifecycle package.
	Stage    string // what its host is at, in EC2's words
	Bytes    int64  // of the file
	BootMode string // what the disk looks like
	ISO      bool   `since:"10"` // the file is the image of a CD or DVD

	// Upload is the ID of a file that a server received from the web console.
	Upload string `since:"9"`
	// ChecksumList is the URL of the published checksums that the file must match.
	ChecksumList string `since:"9"`
	// Checksum is the digest that the file must have, such as sha256:... With a ChecksumList, the host reports it at the end.
	Checksum string `since:"9"`

	OVA OVADisk `since:"10"`
	// Appliance is reported by the host. The lifecycle package writes it.
	Appliance Appliance `since:"10"`

	// Grant is set instead of Place if Object is in an S3 bucket.
	Grant BucketGrant `since:"11"`
}

// Verified reports whether the import requires a host with FeatureVerifiedImports.
func (d *DiskImport) Verified() bool {
	return d.Upload != "" || d.ChecksumList != "" || d.Checksum != ""
}

// Is reports whether there is an import.
func (d *DiskImport) Is() bool {
	return d.URL != "" || d.Object != "" || d.Digest != "" || d.Upload != ""
}

// The states of a task that imports or exports images.
const (
	TaskActive    = "active"
	TaskCompleted = "completed"
	TaskDeleted   = "deleted" // it was cancelled
	TaskFailed    = "error"
)

// ImageTask imports an image or a snapshot, or exports an image.
type ImageTask struct {
	ID string // import-ami-..., import-snap-... or export-ami-...
	Owned
	Created     time.Time
	Description string
	Tags        Tags

	// Disks are what is imported, the root first. Arch, BootMode and Platform are the image's that they become.
	Disks    []TaskDisk
	Arch     string
	BootMode string // empty: as the root looks
	Platform string // Linux or Windows; empty: as an OVA says, or else Linux

	// Image is what is exported, or what the import has made.
	Image string
	// What follows is an export's. SnapshotID or Digest has the image's content.
	SnapshotID string
	Digest     string
	Format     string // VMDK, VHD, RAW or QCOW2
	Bucket     string
	Prefix     string
	Place      string // the bucket, as in DiskImport
	Object     string
	Role       string // as its user named it

	// What follows is written by the lifecycle package.
	Host     string // which makes the export
	State    string
	Stage    string // what is done, in EC2's words
	Progress int    // percent
	Message  string // why it ended, if it was not completed
	Ended    time.Time

	// Result describes the image that an import creates. It is zero for EC2's defaults.
	Result ImportedImage `since:"9"`

	// Grant is set instead of Place if an export goes to an S3 bucket.
	Grant BucketGrant `since:"11"`
}

// ImportedImage is what the mica: tags of an ImportImage request say about the new image.
type ImportedImage struct {
	Name      string
	LoginUser string
	Public    bool
	Root      VolumeShape // default root volume; a larger disk keeps its own size
}

// TagLoginUser is the tag of an image that names the user to log in as.
const TagLoginUser = "mica:login-user"

// Exports reports whether a task is an export that a host has to make.
func (t *ImageTask) Exports() bool { return t.Object != "" && t.State == TaskActive }

// TaskDisk is a disk of an import.
type TaskDisk struct {
	Snapshot    string
	Given       bool // the snapshot was there before
	Device      string
	Description string
	// Format, URL, Bucket and Key are as the user named them.
	Format string
	URL    string
	Bucket string
	Key    string
	Bytes  int64 // of the file; the lifecycle package's
}
