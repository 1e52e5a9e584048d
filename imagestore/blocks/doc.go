// Package blocks exchanges disk data with QEMU on this machine over the Network Block Device (NBD) protocol. Its
// read-only server lets a guest use a snapshot before the data has been copied to the host. Its client reads a
// point-in-time view of a disk and the list of its changed ranges.
//
// Both use the protocol's current handshake ("fixed newstyle") and structured replies, which consist of typed chunks.
// The specification is https://github.com/NetworkBlockDevice/nbd/blob/master/doc/proto.md.
package blocks

import "encoding/binary"

// be is the byte order of all numbers in NBD.
var be = binary.BigEndian

const (
	// Magic numbers that begin each kind of message.
	magicOption  = 0x49484156454F5054 // a client's option during the handshake
	magicReply   = 0x3e889045565a9    // the server's reply to an option
	magicRequest = 0x25609513         // a client's command after the handshake
	magicSimple  = 0x67446698         // a simple (unstructured) reply to a command
	magicChunk   = 0x668e33ef         // a chunk of a structured reply to a command

	// Options that a client sends during the handshake.
	optExport     = 1  // open an export (a named disk) and end the handshake; the older form of optGo
	optAbort      = 2  // end the handshake without opening a disk
	optInfo       = 6  // describe an export
	optGo         = 7  // describe and open an export, and end the handshake
	optStructured = 8  // enable structured replies
	optListMeta   = 9  // list the metadata contexts: the kinds of status that cmdStatus can report
	optSetMeta    = 10 // select the metadata contexts that cmdStatus will report

	// Types of replies to options.
	repAck              = 1         // success; the last reply to an option
	repInfo             = 3         // information about an export
	repMeta             = 4         // the ID and name of one metadata context
	repErrUnsupported   = 1<<31 + 1 // the server does not support the option
	repErrInvalid       = 1<<31 + 3 // the option is malformed
	repErrUnknownExport = 1<<31 + 6 // the export is not available

	// Kinds of information in a repInfo reply.
	infoExport    = 0 // the disk's size and flags
	infoBlockSize = 3 // the smallest, preferred and largest size of a request

	// Commands that a client sends after the handshake.
	cmdRead       = 0
	cmdWrite      = 1
	cmdDisconnect = 2 // disconnect
	cmdFlush      = 3 // make completed writes durable
	cmdCache      = 5 // a hint that a range will be read soon
	cmdZero       = 6 // fill a range with zeros
	cmdStatus     = 7 // ask which parts of a range are zeros or have changed

	flagOneExtent = 8 // in a cmdStatus request: the client wants only one extent

	// Types of chunks in a structured reply.
	chunkData   = 1         // data that was read
	chunkHole   = 2         // a range that was read and is all zeros
	chunkStatus = 5         // the answer to cmdStatus
	chunkError  = 1<<15 + 1 // the command failed

	// Error numbers in replies to commands.
	eperm  = 1  // the operation is not permitted
	eio    = 5  // input/output error
	einval = 22 // invalid argument

	allocationContext = "base:allocation" // the name of the kind of status that tells which ranges are zeros
	stateZero         = 2                 // a flag in that status: the range reads as zeros
)

// maxRead is the largest read, in bytes, that a client may request. QEMU learns the limit during the handshake and
// splits larger reads.
const maxRead = 4 << 20
