package agentpb

// The values of GuestFile.Kind.
const (
	KindFile       = "file"
	KindFolder     = "folder"
	KindLink       = "link"
	KindSpecial    = "special" // a device, a socket or a named pipe
	KindUnreadable = "unreadable"
)
