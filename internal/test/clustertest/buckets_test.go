package clustertest

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// awaitS3 repeats a request to S3 until its response has a status, and returns the response's body.
func (p *Process) awaitS3(status int, method, path, body string) string {
	p.t.Helper()
	var answer []byte
	testkit.Wait(p.t, patience, p.Name+" to answer "+method+" "+path+" with "+http.StatusText(status), func() bool {
		request := harness.Raw{Service: "s3", Method: method, Path: path, Body: body}
		got, text, err := request.Send(p.t.Context(), p.API())
		answer = text
		return err == nil && got == status
	})
	return string(answer)
}

// TestServerWithTheBucketsStays also removes the leader through a follower.
func TestServerWithTheBucketsStays(t *testing.T) {
	c := Start(t, 3, 0)
	leader, follower := c.Leader()
	follower.awaitS3(http.StatusOK, "PUT", "/data", "")
	testkit.Wait(t, patience, "the status to name the server", func() bool {
		return strings.Contains(follower.MustCLI("cluster", "status"), "("+leader.ID()+") has the objects of 1 S3 bucket")
	})

	if out := follower.MustCLI("cluster", "remove", leader.ID(), "--dry-run"); !strings.Contains(out, "bucket data: lost") {
		t.Errorf("the dry run printed %q", out)
	}
	if out, err := follower.CLI("cluster", "remove", leader.ID(), "--force"); err == nil || !strings.Contains(out+err.Error(), "only current copy") {
		t.Fatalf("without --lost: %q, %v", out, err)
	}
	follower.awaitS3(http.StatusOK, "GET", "/data", "")
	if out := follower.MustCLI("cluster", "remove", leader.ID(), "--lost"); !strings.Contains(out, "bucket data: lost") {
		t.Errorf("the removal printed %q", out)
	}
	follower.awaitS3(http.StatusOK, "PUT", "/data/new", "the bucket is empty, and works")
}

//testrun:covers controlplane/services/s3
func TestBucketsOutliveTheLeader(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	for name, flags := range map[string][]string{"own directories": nil, "shared directory": {"--buckets", t.TempDir()}} {
		t.Run(name, func(t *testing.T) {
			c, content := Start(t, 3, 0, flags...), strings.Repeat("object", 1<<20)
			leader, follower := c.Leader()
			follower.awaitS3(http.StatusOK, "PUT", "/data", "")
			follower.awaitS3(http.StatusOK, "PUT", "/data/a%20b", content)
			leader.Kill()
			if flags == nil {
				follower.awaitS3(http.StatusServiceUnavailable, "GET", "/data", "")
			} else {
				follower.awaitS3(http.StatusOK, "PUT", "/data/meanwhile", "x")
			}
			leader.Up()
			leader.Ready()
			for _, s := range c.Servers {
				if s.awaitS3(http.StatusOK, "GET", "/data/a%20b", "") != content {
					t.Errorf("%s returns another object", s.Name)
				}
			}
		})
	}
}

// Old and new servers share a directory during the upgrade. Every write stays readable through every server.
//
//testrun:covers controlplane/services/s3
func TestBucketsThroughAnUpgrade(t *testing.T) {
	testkit.Long(t, testkit.GroupUpgrade)
	old := released(t, "9240f03")
	today, err := harness.Shared()
	require.NoError(t, err)
	dir := t.TempDir()
	c := startWith(t, old, 3, 0, "--buckets", dir)
	first := c.Servers[0]
	first.awaitS3(http.StatusOK, "PUT", "/data", "")

	var written []string
	writeAndRead := func() {
		t.Helper()
		for _, s := range c.Servers {
			written = append(written, fmt.Sprint("/data/", len(written)))
			s.awaitS3(http.StatusOK, "PUT", written[len(written)-1], strings.Repeat(written[len(written)-1], 2000))
		}
		for i, path := range written {
			if got := c.Servers[i%2].awaitS3(http.StatusOK, "GET", path, ""); got != strings.Repeat(path, 2000) {
				t.Fatalf("%s has %.50q", path, got)
			}
		}
	}
	upgradeAll := func() {
		for _, s := range c.Servers {
			writeAndRead()
			s.Stop()
			s.bin = today
			s.Up()
			s.Ready()
			c.Settled()
		}
		writeAndRead()
	}
	upgradeAll()

	if out, err := first.CLI("bucket", "roll-back", dir); err == nil {
		t.Fatalf("the rollback has run beside a server: %s", out)
	}
	for _, s := range c.Servers {
		s.Stop()
	}
	if out := first.MustCLI("bucket", "roll-back", dir); !strings.Contains(out, "has plain files again") || strings.Contains(out, "not found") {
		t.Fatalf("the rollback printed %q", out)
	}
	for _, s := range c.Servers {
		s.bin = old
		s.Up()
	}
	upgradeAll()

	testkit.Wait(t, patience, "the upgrade to be finished", func() bool {
		_, err := first.CLI("cluster", "upgrade", "--finish")
		return err == nil
	})
	first.awaitS3(http.StatusOK, "PUT", "/data?encryption", "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault>"+
		"<SSEAlgorithm>aws:kms</SSEAlgorithm></ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>")
	writeAndRead()
}
