package model

// Inheritance is what an instance's detached volumes pass on to the volumes that are attached in their place.
type Inheritance struct {
	ID    string // the instance's ID
	Disks []FormerDisk
	// TPM is the state of the instance's TPM, from when its root volume was detached until a guest runs again. At other times
	// the state is in a file beside the root volume.
	TPM []byte `sealed:"own"`
}

// FormerDisk is the disk that a vacant device last had.
type FormerDisk struct {
	Device  string   // empty for the root device, which has several names
	Volumes []string // the volume that was detached, and then its ancestors
}
