package main

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/test/harness"
)

// prepared is a very cheap client that repeats one call over its own connection. It encodes the request once and signs
// it once a second, which makes no difference to the server.
type prepared struct {
	c       *cloud
	body    string
	conn    net.Conn
	in      *bufio.Reader
	request []byte
	until   time.Time // when it is signed again
	answer  []byte
}

func (c *cloud) prepare(action string, params ...string) (*prepared, error) {
	form := harness.Form(action, "2016-11-15", params...)
	conn, err := net.Dial("tcp", c.address)
	if err != nil {
		return nil, err
	}
	return &prepared{c: c, body: form.Encode(), conn: conn, in: bufio.NewReaderSize(conn, 32<<10)}, nil
}

func (p *prepared) sign(now time.Time) error {
	req, err := http.NewRequest(http.MethodPost, "http://"+p.c.address+"/", strings.NewReader(p.body))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded; charset=utf-8")
	if err := p.c.signer.Sign(req, []byte(p.body), now); err != nil {
		return err
	}
	var b bytes.Buffer
	if err := req.Write(&b); err != nil {
		return err
	}
	p.request, p.until = b.Bytes(), now.Add(time.Second)
	return nil
}

// call makes the call once. The response is valid until the next call.
func (p *prepared) call() ([]byte, error) {
	if now := time.Now(); now.After(p.until) {
		if err := p.sign(now); err != nil {
			return nil, err
		}
	}
	if _, err := p.conn.Write(p.request); err != nil {
		return nil, err
	}
	status, length := "", -1
	for {
		line, err := p.in.ReadSlice('\n')
		if err != nil {
			return nil, err
		}
		if line = bytes.TrimSpace(line); len(line) == 0 {
			break
		}
		if status == "" {
			status = string(line)
		}
		if value, ok := bytes.CutPrefix(line, []byte("Content-Length: ")); ok {
			if length, err = strconv.Atoi(string(value)); err != nil {
				return nil, err
			}
		}
	}
	if length < 0 {
		return nil, errors.New("an answer without a length: " + status)
	}
	if cap(p.answer) < length {
		p.answer = make([]byte, 2*length)
	}
	p.answer = p.answer[:length]
	if _, err := io.ReadFull(p.in, p.answer); err != nil {
		return nil, err
	}
	if !strings.HasPrefix(status, "HTTP/1.1 200") {
		return nil, fmt.Errorf("%s: %s", status, p.answer)
	}
	return p.answer, nil
}

// instanceOf is the id of the instance that an answer to RunInstances names first.
func instanceOf(answer []byte) (string, error) {
	_, rest, found := bytes.Cut(answer, []byte("<instanceId>"))
	id, _, ended := bytes.Cut(rest, []byte("</instanceId>"))
	if !found || !ended {
		return "", fmt.Errorf("no instance is in %s", answer)
	}
	return string(id), nil
}
