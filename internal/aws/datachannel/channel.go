package datachannel

import (
	"bufio"
	"encoding/json"
	"io"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// agentVersion selects the plugin's behavior: it multiplexes forwarded connections with smux, and sends keep-alives.
	agentVersion = "3.1.0.0"
	resendEvery  = 100 * time.Millisecond
	closeLimit   = 5 * time.Second
	// maxQueued is how many input messages may wait for Read, and how many may arrive ahead of their turn.
	maxQueued = 64
)

// Size is the size of the client's terminal.
type Size struct{ Cols, Rows uint16 }

// Channel is a session's stream of bytes to and from the plugin.
//
// The transport loses nothing, but the plugin discards output until it has set up the session. Output is therefore
// repeated until the plugin has acknowledged one data message. After that, the transport provides flow control.
type Channel struct {
	conn     net.Conn
	input    chan []byte
	unread   []byte
	sizes    chan Size
	answered chan struct{} // the handshake's response has arrived
	acked    chan struct{} // confirmed has changed
	// confirmed is the sequence number after the last acknowledged one.
	confirmed atomic.Uint64

	done      chan struct{} // receive has returned
	closing   chan struct{}
	closeOnce sync.Once

	mu      sync.Mutex // orders output
	next    uint64
	flowing bool // the plugin has acknowledged data
}

// New starts to read a connection. Call End to release it.
func New(conn net.Conn) *Channel {
	c := &Channel{
		conn: conn, input: make(chan []byte, maxQueued), sizes: make(chan Size, 1),
		answered: make(chan struct{}, 1), acked: make(chan struct{}, 1), done: make(chan struct{}), closing: make(chan struct{}),
	}
	go c.receive()
	return c
}

// Done is closed when the client has left.
func (c *Channel) Done() <-chan struct{} { return c.done }

// Sizes has the terminal's newest size.
func (c *Channel) Sizes() <-chan Size { return c.sizes }

// Handshake tells the plugin which type of session to run.
func (c *Channel) Handshake(sessionType string, properties map[string]string) error {
	action := object{"ActionType": "SessionType", "ActionParameters": object{"SessionType": sessionType, "Properties": properties}}
	if err := c.send(typeHandshakeRequest, encode(object{"AgentVersion": agentVersion, "RequestedClientActions": []object{action}})); err != nil {
		return err
	}
	select {
	case <-c.answered:
		return c.send(typeHandshakeComplete, encode(object{}))
	case <-c.done:
		return io.ErrClosedPipe
	}
}

func (c *Channel) receive() {
	defer close(c.done)
	defer close(c.input)
	acks := make(chan Message, 16*maxQueued)
	defer close(acks)
	go c.acknowledge(acks)
	r, early, expected := bufio.NewReader(c.conn), map[uint64]Message{}, uint64(0)
	for {
		m, err := ReadMessage(r)
		if err != nil {
			return
		}
		var ack struct{ AcknowledgedMessageSequenceNumber uint64 }
		if m.kind() == kindAck && json.Unmarshal(m.payload(), &ack) == nil {
			c.confirmed.Store(ack.AcknowledgedMessageSequenceNumber + 1)
			replace(c.acked, struct{}{})
		}
		if m.kind() != kindInput || m.sequence() >= expected+maxQueued { // the plugin repeats unacknowledged input
			continue
		}
		if m.sequence() >= expected {
			early[m.sequence()] = m
		}
		for ; early[expected] != nil; expected++ {
			if !c.deliver(early[expected]) {
				return
			}
			delete(early, expected)
		}
		select {
		case acks <- m.acknowledgement():
		default:
		}
	}
}

// acknowledge writes for receive, which must not wait for the plugin: the plugin does not read while it writes.
func (c *Channel) acknowledge(acks <-chan Message) {
	for m := range acks {
		_, _ = c.conn.Write(m) // receive notices a broken connection
	}
}

// deliver handles the next input message. It returns false if the client ends the session.
func (c *Channel) deliver(m Message) bool {
	switch m.payloadType() {
	case typeData:
		select {
		case c.input <- m.payload():
		case <-c.closing:
		}
	case typeSize:
		var size Size
		if json.Unmarshal(m.payload(), &size) == nil {
			replace(c.sizes, size)
		}
	case typeHandshakeResponse:
		replace(c.answered, struct{}{})
	case typeFlag:
		return string(m.payload()) != flagTerminate
	}
	return true
}

// replace puts a value into a channel that has capacity 1 and no other sender.
func replace[T any](ch chan T, value T) {
	select {
	case <-ch:
	default:
	}
	ch <- value
}

func (c *Channel) send(payloadType uint32, payload []byte) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	m := newMessage(kindOutput, c.next, payloadType, payload)
	c.next++
	_, err := c.conn.Write(m)
	for err == nil && !c.flowing && c.confirmed.Load() < c.next {
		select {
		case <-c.acked:
		case <-c.done:
			err = io.ErrClosedPipe
		case <-time.After(resendEvery):
			_, err = c.conn.Write(m)
		}
	}
	c.flowing = c.flowing || payloadType == typeData
	return err
}

// Read implements io.Reader.
func (c *Channel) Read(p []byte) (int, error) {
	for len(c.unread) == 0 {
		var open bool
		if c.unread, open = <-c.input; !open {
			return 0, io.EOF
		}
	}
	n := copy(p, c.unread)
	c.unread = c.unread[n:]
	return n, nil
}

// Write implements io.Writer.
func (c *Channel) Write(p []byte) (n int, err error) {
	for part := range slices.Chunk(p, maxPayload) {
		if err := c.send(typeData, part); err != nil {
			return n, err
		}
		n += len(part)
	}
	return n, nil
}

// ConnectFailed makes the plugin report that a forwarded connection has failed.
func (c *Channel) ConnectFailed() error { return c.send(typeFlag, []byte(flagConnectFailed)) }

// End tells the client why the session ends, and closes the connection. It first waits for the client to leave, because
// closing a socket with unread input could discard the last output.
func (c *Channel) End(reason string) {
	c.closeOnce.Do(func() {
		close(c.closing)
		_ = c.conn.SetDeadline(time.Now().Add(closeLimit))
		_, _ = c.conn.Write(Closed(reason))
		<-c.done
		_ = c.conn.Close()
	})
}
