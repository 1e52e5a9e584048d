package objects

import (
	"errors"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestAReplacedFileIsNotRead(t *testing.T) {
	t.Chdir(t.TempDir())
	err := errors.Join(os.WriteFile("key", []byte("file"), 0o600), os.WriteFile("next", []byte("next"), 0o600))
	info, statErr := os.Stat("key")
	require.NoError(t, errors.Join(err, statErr))
	read := func() string {
		resp := &http.Response{Header: http.Header{HeaderFile: {DescribeFile("key", info)}}, ContentLength: 4, Body: io.NopCloser(strings.NewReader("sent"))}
		readFromFile(".", resp)
		defer resp.Body.Close()
		body, _ := io.ReadAll(resp.Body)
		return string(body) + resp.Header.Get(HeaderFile)
	}
	before := read()
	if err := os.Rename("next", "key"); err != nil || before != "file" || read() != "sent" {
		t.Errorf("read %q and then %q: %v", before, read(), err)
	}
}
