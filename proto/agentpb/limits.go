package agentpb

const (
	// StreamWindow is how many unread bytes each side buffers for one stream. gRPC would let it grow to 16 MiB, which
	// each connection of a guest could then hold in its host's agent.
	StreamWindow = 1 << 20
	// ConnectionWindow is how many bytes can be in transit on one connection.
	ConnectionWindow = 16 << 20

	// MaxLogBatch is the largest size of LogBatch.Lines.
	MaxLogBatch = 4 << 20
	// ObjectChunk is the usual size of ObjectData.Data.
	ObjectChunk = 256 << 10
)
