package main

import (
	"bufio"
	"context"
	"encoding/pem"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// bucketLatency is added to each request.
const bucketLatency = 50 * time.Millisecond

// startBucket runs a bucket in a child process, whose memory and processor time are not counted as Mica's.
func startBucket(ctx context.Context, dir string) (endpoint string, stop func(), err error) {
	self, err := os.Executable()
	if err != nil {
		return "", nil, err
	}
	server := exec.CommandContext(ctx, self, "-serve-bucket", dir)
	server.Stderr = os.Stderr
	out, err := server.StdoutPipe()
	if err == nil {
		err = server.Start()
	}
	if err != nil {
		return "", nil, err
	}
	env := map[string]string{
		"AWS_ACCESS_KEY_ID": "bench", "AWS_SECRET_ACCESS_KEY": "bench", "AWS_DEFAULT_REGION": "r", "AWS_EC2_METADATA_DISABLED": "true",
		"SSL_CERT_FILE": filepath.Join(dir, "ca.pem"),
	}
	for name, value := range env {
		env[name] = os.Getenv(name)
		err = errors.Join(err, os.Setenv(name, value))
	}
	stop = func() {
		_ = server.Process.Kill()
		_ = server.Wait()
		for name, value := range env {
			_ = os.Setenv(name, value)
			if value == "" {
				_ = os.Unsetenv(name)
			}
		}
	}
	endpoint, unread := bufio.NewReader(out).ReadString('\n')
	if err := errors.Join(err, unread); err != nil {
		stop()
		return "", nil, err
	}
	return strings.TrimSpace(endpoint), stop, nil
}

// serveBucket serves one bucket by HTTPS and prints its endpoint. It returns only if it cannot start.
func serveBucket(dir string) error {
	data, err := os.Create(filepath.Join(dir, "objects"))
	if err != nil {
		return err
	}
	server := httptest.NewTLSServer(&slowBucket{data: data, objects: map[string]span{}})
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	if err := os.WriteFile(filepath.Join(dir, "ca.pem"), ca, 0o600); err != nil {
		return err
	}
	fmt.Println(server.URL)
	select {}
}

// slowBucket implements as much of S3 as Mica and restic use. It shares the processors with its client, so
// it does little: it appends objects to one file, and computes no checksums.
type slowBucket struct {
	data *os.File

	mu      sync.Mutex
	end     int64
	objects map[string]span
}

type span struct{ offset, length int64 }

// ServeHTTP implements http.Handler.
func (b *slowBucket) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var err error
	switch key := strings.TrimPrefix(r.URL.Path, "/bench/"); {
	case r.Method == http.MethodPut:
		err = b.put(key, r)
		time.Sleep(bucketLatency)
	case r.Method == http.MethodDelete:
		time.Sleep(bucketLatency)
		b.mu.Lock()
		delete(b.objects, key)
		b.mu.Unlock()
		w.WriteHeader(http.StatusNoContent)
	case r.Method != http.MethodGet && r.Method != http.MethodHead:
		w.WriteHeader(http.StatusNotImplemented)
	case key == "":
		time.Sleep(bucketLatency)
		err = b.list(w, r.FormValue("prefix"), r.FormValue("continuation-token"))
	default:
		time.Sleep(bucketLatency)
		err = b.get(w, r, key)
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
	}
}

var copyBuffers = sync.Pool{New: func() any { return new([256 << 10]byte) }}

func pooledCopy(to io.Writer, from io.Reader) error {
	buf := copyBuffers.Get().(*[256 << 10]byte)
	defer copyBuffers.Put(buf)
	for {
		n, err := io.ReadFull(from, buf[:])
		if _, err := to.Write(buf[:n]); err != nil {
			return err
		}
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			return nil
		} else if err != nil {
			return err
		}
	}
}

func (b *slowBucket) put(key string, r *http.Request) error {
	b.mu.Lock()
	at := span{b.end, r.ContentLength}
	b.end += at.length
	b.mu.Unlock()
	if err := pooledCopy(io.NewOffsetWriter(b.data, at.offset), r.Body); err != nil {
		return err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.objects[key] = at
	return nil
}

func (b *slowBucket) get(w http.ResponseWriter, r *http.Request, key string) error {
	b.mu.Lock()
	at, ok := b.objects[key]
	b.mu.Unlock()
	if !ok {
		w.WriteHeader(http.StatusNotFound)
		return nil
	}
	content := io.NewSectionReader(b.data, at.offset, at.length)
	if r.Method == http.MethodHead || r.Header.Get("Range") != "" {
		http.ServeContent(w, r, "", time.Now(), content)
		return nil
	}
	w.Header().Set("Content-Length", strconv.FormatInt(at.length, 10))
	w.Header().Set("Last-Modified", time.Now().UTC().Format(http.TimeFormat))
	return pooledCopy(w, content)
}

func (b *slowBucket) list(w io.Writer, prefix, token string) error {
	var keys []string
	b.mu.Lock()
	defer b.mu.Unlock()
	for key := range b.objects {
		if strings.HasPrefix(key, prefix) && key > token {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	type entry struct {
		Key  string
		Size int64
	}
	var page struct {
		XMLName               xml.Name `xml:"ListBucketResult"`
		IsTruncated           bool
		NextContinuationToken string
		Contents              []entry
	}
	if page.IsTruncated = len(keys) > 1000; page.IsTruncated {
		keys, page.NextContinuationToken = keys[:1000], keys[999]
	}
	for _, key := range keys {
		page.Contents = append(page.Contents, entry{key, b.objects[key].length})
	}
	return xml.NewEncoder(w).Encode(page)
}
