package e2e

import (
	"archive/zip"
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// An advisory says which version of a source package fixes a vulnerability.
type advisory struct{ cve, urgency, source, fixed string }

// advisoryArchive writes advisories for Debian 12 as an archive of OSV records, and returns its path.
func advisoryArchive(t *testing.T, modified time.Time, all ...advisory) string {
	const record = `{"id": "DEBIAN-%s", "modified": %q, "affected": [{"package": {"ecosystem": "Debian:12", "name": %q},
		"ecosystem_specific": {"urgency": %q}, "ranges": [{"type": "ECOSYSTEM", "events": [{"introduced": "0"}, {"fixed": %q}]}]}]}`

	var data bytes.Buffer
	archive := zip.NewWriter(&data)
	for _, a := range all {
		w, err := archive.Create(a.cve + ".json")
		require.NoError(t, err)
		fmt.Fprintf(w, record, a.cve, modified.Format(time.RFC3339), a.source, a.urgency, a.fixed)
	}
	require.NoError(t, archive.Close())

	path := filepath.Join(t.TempDir(), "all.zip")
	writePrivateFile(t, path, data.Bytes())
	return path
}

// serveArchive serves a file on loopback, and returns its URL.
func serveArchive(t *testing.T, path string) string {
	server := httptest.NewServer(http.FileServer(http.Dir(filepath.Dir(path))))
	t.Cleanup(server.Close)
	return server.URL + "/" + filepath.Base(path)
}

// awaitFindings waits for exactly these findings. Each is a title, followed by the name of the first vulnerable package.
func (m *Mica) awaitFindings(want ...string) {
	m.t.Helper()
	const query = "findings[].join(' in ', [title, packageVulnerabilityDetails.vulnerablePackages[0].name][?@])"

	last := ""
	testkit.Wait(m.t, patience, fmt.Sprintf("the findings %q", want), func() bool {
		if got := m.MustAWS(nil, "inspector2", "list-findings", "--output", "text", "--query", query); got != last {
			m.t.Logf("findings: %q", got)
			last = got
		}
		return last == strings.Join(want, "\t")
	})
}

// TestInspectorScansDebian finds the vulnerable packages of a real guest, and patches one of them.
//
//testrun:covers controlplane/services/inspector controlplane/services/ssm cmd/mica/cli/advisory
func TestInspectorScansDebian(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	debian := withSavedDebian(t)
	m := debian.Mica
	id := debian.run(m.managedProfile())
	m.awaitFindings("Not scanned - PENDING_INITIAL_SCAN")

	testkit.Wait(t, 3*patience, "the guest to be online", func() bool {
		return m.ssm("InstanceInformationList[].PingStatus", "describe-instance-information") == "Online"
	})
	m.CLI("exec", id, "--", "sh", "-c", securityRepository)
	var kernel, kernelVersion, zlibVersion string
	_, err := fmt.Sscan(m.CLI("exec", id, "--", "dpkg-query -W linux-image-$(uname -r) zlib1g"), &kernel, &kernelVersion, new(""), &zlibVersion)
	require.NoError(t, err)

	m.followGuide("inspector.md", "Enable Inspector")
	m.awaitFindings("Not scanned - UNSUPPORTED_OS")

	feed := []advisory{
		{"CVE-2000-1", "high", "zlib", zlibVersion + "+1"},
		{"CVE-2000-2", "medium", "linux", kernelVersion + "+1"},
		{"CVE-2000-3", "low", "leaky", "2"},

		// These are already fixed, or not installed.
		{"CVE-2000-4", "high", "zlib", zlibVersion},
		{"CVE-2000-5", "high", "linux", kernelVersion},
		{"CVE-2000-6", "high", "absent", "1"},
	}
	inZlib, inKernel := "CVE-2000-1 - zlib in zlib1g", "CVE-2000-2 - linux in "+kernel
	m.CLI("advisory", "add", "debian:12", "--url", serveArchive(t, advisoryArchive(t, time.Now(), feed...)))
	m.awaitFindings(inZlib, inKernel, "CVE-2000-3 - leaky in leaky")
	m.NewAccount("amy").awaitFindings()
	if out := string(m.followGuide("inspector.md", "List the findings", "instance="+id)); !strings.Contains(out, zlibVersion+"+1") {
		t.Errorf("the guide's commands do not show the version with the fix:\n%s", out)
	}

	m.awaitCommand(m.ssm("Command.CommandId", "send-command", "--instance-ids", id, "--document-name", "AWS-RunPatchBaseline",
		"--parameters", "Operation=Install,RebootOption=NoReboot"), id)
	m.awaitFindings(inZlib, inKernel)

	// No advisory of the old feed matches, but the instance must not look clean.
	old := advisoryArchive(t, time.Now().AddDate(0, -1, 0), feed[3:]...)
	if out, err := m.tryCLI("advisory", "import", "debian:12", old); err == nil || !strings.Contains(out, "The newest advisory") {
		t.Errorf("the import of an old feed: %v\n%s", err, out)
	}
	m.awaitFindings("Not scanned - SCAN_ELIGIBILITY_EXPIRED")

	m.CLI("advisory", "import", "debian:12", advisoryArchive(t, time.Now(), feed[3:]...))
	m.awaitFindings()
}
