package hypervisor

import "context"

// Loader is a hypervisor whose guests use a disk while it is still on its way here: what its file lacks is read from a server
// of NBD, its Backing. Such a guest is paused when the server does not answer, and Stalled; it goes on when it is resumed.
type Loader interface {
	// DiskSocket makes way for a socket where the guest of an instance can connect to such a server, and names it.
	DiskSocket(ctx context.Context, instance, volume string) (path string, err error)

	// Load has all of a disk brought to its file in the background. It is called again and again, and says how far that is,
	// and whether the disk needs its server no more: what it has is then with the host's kernel, to be made durable. While
	// another job has the disk, such as a backup, nothing is brought. A guest loads one disk at a time.
	Load(ctx context.Context, instance string, epoch int64, serial string) (percent int, whole bool, err error)
}
