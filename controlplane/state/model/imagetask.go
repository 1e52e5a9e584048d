package model

import "time"

// DiskImport has the location of the disk file that a snapshot is imported from, and the import's progress. It is zero
// for snapshots that are not imported.
type DiskImport struct {
	URL    string   // http or https
	Reach  []string // the networks, besides the internet, that the URL may resolve to
	Place  string   // the file's bucket: a folder's path, or a URL such as s3://bucket?endpoint=https://host
	Object string   // the file's name in the bucket
	Digest string   // the digest of an image in the servers' image store

	Format   string // the required disk format; empty means any
	Bootable bool   // the disk must be bootable

	// The lifecycle package writes the following fields.
	Stage    string // the host's current stage, as EC2 names it
	Bytes    int64  // the file's size
	BootMode string // the boot mode that was detected on the disk
	ISO      bool   `since:"10,optional"` // the file is the image of a CD or DVD

	// Upload is the ID of a file that a server received from the web console.
	Upload string `since:"9"`
	// ChecksumList is the URL of the published checksums that the file must match.
	ChecksumList string `since:"9"`
	// Checksum is the digest that the file must have, such as sha256:... With a ChecksumList, the host reports the
	// digest when the import ends.
	Checksum string `since:"9,optional"`

	OVA OVADisk `since:"10,optional"`
	// Appliance is reported by the host. The lifecycle package writes it.
	Appliance Appliance `since:"10,optional"`

	// Grant is set instead of Place if Object is in an S3 bucket.
	Grant BucketGrant `since:"11,optional"`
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

	// Disks are the disks to import, root disk first. Arch, BootMode and Platform describe the resulting image.
	Disks    []TaskDisk
	Arch     string
	BootMode string // empty means the mode that is detected on the root disk
	Platform string // Linux or Windows; empty means the OVA's platform, or else Linux

	// Image is the exported image, or the image that the import created.
	Image string
	// The following fields are for exports. SnapshotID or Digest identifies the image's content.
	SnapshotID string
	Digest     string
	Format     string // VMDK, VHD, RAW or QCOW2
	Bucket     string
	Prefix     string
	Place      string // the bucket, as in DiskImport
	Object     string
	Role       string // as the user specified it

	// The lifecycle package writes the following fields.
	Host     string // the host that performs the export
	State    string
	Stage    string // the current stage, as EC2 names it
	Progress int    // percent
	Message  string // why the task ended without completing
	Ended    time.Time

	// Result describes the image that an import creates. It is zero for EC2's defaults.
	Result ImportedImage `since:"9,optional"`

	// Grant is set instead of Place if an export goes to an S3 bucket.
	Grant BucketGrant `since:"11,optional"`
}

// ImportedImage has the new image's settings from the mica: tags of an ImportImage request.
type ImportedImage struct {
	Name      string
	LoginUser string
	Public    bool
	Root      VolumeShape // default root volume; a larger disk keeps its own size

	Requirements string `since:"16,optional"` // as in Image
}

// TagLoginUser is the tag of an image that names the user to log in as.
const TagLoginUser = "mica:login-user"

// TagRequirements is the tag of an image or an instance that overrides some of the image's requirements.
const TagRequirements = "mica:requirements"

// Exports reports whether the task is an export that a host still has to perform.
func (t *ImageTask) Exports() bool { return t.Object != "" && t.State == TaskActive }

// TaskDisk is a disk of an import.
type TaskDisk struct {
	Snapshot    string
	Given       bool // the user supplied an existing snapshot
	Device      string
	Description string
	// Format, URL, Bucket and Key are as the user specified them.
	Format string
	URL    string
	Bucket string
	Key    string
	Bytes  int64 // the file's size; the lifecycle package writes it
}
