package objects

import (
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"syscall"
)

// HeaderFile is in the engine's response with a large object. It names the object's file, so that the server can read the
// file instead of receiving a copy through the socket.
const HeaderFile = "Mica-File"

// DescribeFile returns the value of HeaderFile. path is relative to the store's directory.
func DescribeFile(path string, info fs.FileInfo) string {
	return url.Values{"path": {path}, "is": {identityOf(info)}}.Encode()
}

func identityOf(info fs.FileInfo) string {
	return fmt.Sprint(info.Sys().(*syscall.Stat_t).Ino, info.Size(), info.ModTime().UnixNano())
}

// FileBody is the body of a response that is read from a file. Its R is an *os.File, which the kernel can send itself.
type FileBody struct {
	io.LimitedReader
	io.Closer
}

// readFromFile replaces a response's body with a FileBody, unless the path has another object by now.
func readFromFile(dir string, resp *http.Response) {
	about, _ := url.ParseQuery(resp.Header.Get(HeaderFile)) // the engine encoded it
	if resp.Header.Del(HeaderFile); len(about) == 0 {
		return
	}
	f, err := os.Open(filepath.Join(dir, about.Get("path")))
	if err != nil {
		return
	}
	var start int64
	info, err := f.Stat()
	if err == nil && resp.StatusCode == http.StatusPartialContent {
		_, err = fmt.Sscanf(resp.Header.Get("Content-Range"), "bytes %d-", &start)
	}
	if err == nil {
		_, err = f.Seek(start, io.SeekStart)
	}
	if err != nil || identityOf(info) != about.Get("is") {
		f.Close()
		return
	}
	resp.Body.Close()
	resp.Body = &FileBody{io.LimitedReader{R: f, N: resp.ContentLength}, f}
}
