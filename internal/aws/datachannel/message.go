// Package datachannel is the server's side of the protocol of Amazon's session-manager-plugin: binary messages that are
// numbered and acknowledged. The plugin sends each message as one WebSocket message. Messages state their own length,
// so between Mica's servers they travel on a plain stream.
package datachannel

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"
)

// Path is followed by a session's ID in the URL of its WebSocket.
const Path = "/v1/data-channel/"

// The offsets of the header's fields. Numbers are big-endian. The first four bytes hold atLength.
const (
	atKind     = 4
	atSchema   = 36
	atCreated  = 40
	atSequence = 48
	atID       = 64
	atDigest   = 80
	atType     = 112
	atLength   = 116
	headerSize = 120

	maxPayload = 32 << 10
)

// The kinds of message.
const (
	kindInput  = "input_stream_data"
	kindOutput = "output_stream_data"
	kindAck    = "acknowledge"
	kindClosed = "channel_closed"
)

// The types of payload in input and output messages.
const (
	typeData              = 1
	typeSize              = 3
	typeHandshakeRequest  = 5
	typeHandshakeResponse = 6
	typeHandshakeComplete = 7
	typeFlag              = 10
)

// The values of a typeFlag payload.
const (
	flagTerminate     = "\x00\x00\x00\x02"
	flagConnectFailed = "\x00\x00\x00\x03"
)

// Message is an encoded message with a complete header.
type Message []byte

// ReadMessage reads one message from a stream.
func ReadMessage(r io.Reader) (Message, error) {
	m := make(Message, headerSize)
	if _, err := io.ReadFull(r, m); err != nil {
		return nil, err
	}
	length := binary.BigEndian.Uint32(m[atLength:])
	if binary.BigEndian.Uint32(m) != atLength || length > maxPayload {
		return nil, errors.New("the client sent a malformed or oversized message")
	}
	m = append(m, make([]byte, length)...)
	_, err := io.ReadFull(r, m[headerSize:])
	return m, err
}

func newMessage(kind string, sequence uint64, payloadType uint32, payload []byte) Message {
	m := make(Message, headerSize, headerSize+len(payload))
	binary.BigEndian.PutUint32(m, atLength)
	copy(m[atKind:], fmt.Sprintf("%-32s", kind))
	binary.BigEndian.PutUint32(m[atSchema:], 1)
	binary.BigEndian.PutUint64(m[atCreated:], uint64(time.Now().UnixMilli()))
	binary.BigEndian.PutUint64(m[atSequence:], sequence)
	_, _ = rand.Read(m[atID:atDigest])
	digest := sha256.Sum256(payload)
	copy(m[atDigest:], digest[:])
	binary.BigEndian.PutUint32(m[atType:], payloadType)
	binary.BigEndian.PutUint32(m[atLength:], uint32(len(payload)))
	return append(m, payload...)
}

func (m Message) kind() string        { return strings.Trim(string(m[atKind:atSchema]), " \x00") }
func (m Message) sequence() uint64    { return binary.BigEndian.Uint64(m[atSequence:]) }
func (m Message) payloadType() uint32 { return binary.BigEndian.Uint32(m[atType:]) }
func (m Message) payload() []byte     { return m[headerSize:] }

// acknowledgement returns the message that confirms m. The header has the two halves of the UUID swapped.
func (m Message) acknowledgement() Message {
	id := []byte(m[atID:atDigest])
	return newMessage(kindAck, 0, 0, encode(object{
		"AcknowledgedMessageType": m.kind(), "AcknowledgedMessageSequenceNumber": m.sequence(), "IsSequentialMessage": true,
		"AcknowledgedMessageId": fmt.Sprintf("%x-%x-%x-%x-%x", id[8:12], id[12:14], id[14:], id[:2], id[2:8]),
	}))
}

// Closed returns the message that makes the plugin print a reason, which may be empty, and exit.
func Closed(reason string) Message {
	return newMessage(kindClosed, 0, 0, encode(object{"MessageType": kindClosed, "SchemaVersion": 1, "Output": reason}))
}

type object = map[string]any

func encode(o object) []byte {
	text, _ := json.Marshal(o) // callers pass only strings, numbers and maps of them
	return text
}
