// Package blocks exchanges disk data with QEMU on this machine over the Network Block Device (NBD) protocol. Its
// read-only server lets a guest use a snapshot before the data has been copied to the host. Its client reads a
// point-in-time view of a disk and the list of its changed ranges.
//
// Both use the "fixed newstyle" handshake and structured replies, as specified in
// https://github.com/NetworkBlockDevice/nbd/blob/master/doc/proto.md.
package blocks

import "encoding/binary"

// be is the byte order of all numbers in NBD.
var be = binary.BigEndian

const (
	// Magic numbers that begin each kind of message.
	magicOption  = 0x49484156454F5054
	magicReply   = 0x3e889045565a9
	magicRequest = 0x25609513
	magicSimple  = 0x67446698
	magicChunk   = 0x668e33ef

	// Options that a client sends during the handshake.
	optExport     = 1
	optAbort      = 2
	optInfo       = 6
	optGo         = 7
	optStructured = 8
	optListMeta   = 9
	optSetMeta    = 10

	// Types of replies to options.
	repAck     = 1
	repInfo    = 3
	repMeta    = 4
	errUnsup   = 1<<31 + 1
	errInvalid = 1<<31 + 3
	errUnknown = 1<<31 + 6

	// Kinds of information in a repInfo reply.
	infoExport    = 0
	infoBlockSize = 3

	// Commands that a client sends after the handshake.
	cmdRead   = 0
	cmdWrite  = 1
	cmdDisc   = 2
	cmdFlush  = 3
	cmdCache  = 5
	cmdZero   = 6
	cmdStatus = 7

	flagOneExtent = 8 // in a cmdStatus request: the client wants only one extent

	// Types of chunks in a structured reply.
	chunkData   = 1
	chunkHole   = 2
	chunkStatus = 5
	chunkError  = 1<<15 + 1

	// Error numbers in replies to commands.
	eperm  = 1
	eio    = 5
	einval = 22

	allocationContext = "base:allocation" // the metadata context that reports holes and zeros
	stateZero         = 2                 // status flag in base:allocation: the range reads as zeros
)

// maxRead is the largest read that a client may request. QEMU learns the limit during the handshake and splits larger
// reads.
const maxRead = 4 << 20
