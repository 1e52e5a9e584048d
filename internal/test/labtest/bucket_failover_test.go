package labtest

import (
	"encoding/json"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestBucketFailsOverAndBack cuts off the machine with a bucket, and later loses the other machine.
//
//testrun:covers controlplane/services/s3
func TestBucketFailsOverAndBack(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	need(t)
	c := &twoHosts{cluster: new(cluster), t: t}
	t.Cleanup(func() { require.NoError(t, c.end()) })
	c.logsOf(t)
	require.NoError(t, c.raiseEmpty(t, 2, 20*time.Second, func(s *lab.Spec) {
		s.Servers, s.Witness, s.Shared, s.DiskMiB = 1, true, false, 0
	}))
	c.whole(t)

	c.awaitS3("h1", http.StatusOK, "PUT", "/data", "")
	c.awaitS3("h1", http.StatusOK, "PUT", "/data/first", "copied", "x-amz-server-side-encryption", "AES256")
	first, second := c.copyBucket()
	c.awaitS3(first, http.StatusOK, "PUT", "/data/last", "not copied", "x-amz-server-side-encryption", "aws:kms")
	if _, err := c.Mica(t.Context(), second, "bucket", "failover", first, "--yes"); err == nil || !strings.Contains(err.Error(), "answers") {
		t.Fatalf("the failover of a server that is up: %v", err)
	}

	t.Log("cutting off", first)
	require.NoError(t, c.Partition([]string{first}, c.except(first), false))
	c.awaitS3(second, http.StatusOK, "PUT", "/today", "")
	t.Log(c.must(second, "bucket", "failover", first, "--yes"))
	c.wantObject(second, "first", "copied")
	c.awaitS3(second, http.StatusNotFound, "GET", "/data/last", "")
	c.awaitS3(second, http.StatusOK, "PUT", "/data/later", "new")
	c.awaitS3(first, http.StatusServiceUnavailable, "PUT", "/data/refused", "x")

	require.NoError(t, c.Heal())
	c.whole(t)
	c.wantObject(first, "later", "new")
	t.Log(c.must(first, "bucket", "kept"), c.must(first, "bucket", "recover", "data"))
	c.wantObject(first, "last", "not copied")

	t.Log("losing", second)
	c.copyBucket()
	require.NoError(t, c.PowerOff(t.Context(), second))
	c.awaitS3(first, http.StatusOK, "PUT", "/tomorrow", "")
	t.Log(c.must(first, "bucket", "failover", second, "--bucket", "data", "--yes"))
	c.wantObject(first, "last", "not copied")
	c.wantObject(first, "later", "new")
}

// copyBucket waits until the machine without the bucket "data" has a current copy of it.
func (c *twoHosts) copyBucket() (owner, peer string) {
	testkit.Wait(c.t, deadline, "the bucket's server", func() bool {
		var b adminapi.BucketView
		require.NoError(c.t, json.Unmarshal([]byte(c.must("h1", "bucket", "show", "data", "--json")), &b))
		owner = strings.Join(b.Servers, "")
		return owner != ""
	})
	peer = map[string]string{"h1": "h2", "h2": "h1"}[owner]

	onPeer := regexp.MustCompile(`bucket data\t` + peer + `\t`)
	testkit.Wait(c.t, deadline, "the bucket's copy", func() bool { return onPeer.MatchString(c.must(owner, "peer-copies", "status")) })
	c.must(owner, "peer-copies", "verify")
	return owner, peer
}

// awaitS3 repeats a request until its response has a status, and returns the response's body. header has names and values.
func (c *twoHosts) awaitS3(node string, status int, method, path, body string, header ...string) string {
	c.t.Helper()
	request := harness.Raw{Service: "s3", Method: method, Path: path, Body: body, Header: http.Header{}}
	for n := 0; n < len(header); n += 2 {
		request.Header.Set(header[n], header[n+1])
	}

	var answer []byte
	testkit.Wait(c.t, deadline, node+" to answer "+method+" "+path+" with "+http.StatusText(status), func() bool {
		got, text, err := request.Send(c.t.Context(), c.api(node))
		answer = text
		return err == nil && got == status
	})
	return string(answer)
}

func (c *twoHosts) wantObject(node, key, want string) {
	c.t.Helper()
	if got := c.awaitS3(node, http.StatusOK, "GET", "/data/"+key, ""); got != want {
		c.t.Errorf("%s returns %q for %s, want %q", node, got, key, want)
	}
}
