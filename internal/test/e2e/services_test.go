package e2e

import (
	"bytes"
	"crypto/sha1"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestEveryServiceByCLI calls every action of the services other than EC2 with the AWS CLI, and checks the responses.
// When you add an action, add its command to testdata/services-SERVICE.txt if that file exists, and otherwise to
// testdata/services.txt.
//
//testrun:takes 3m
func TestEveryServiceByCLI(t *testing.T) {
	testkit.Long(t, testkit.GroupThorough)
	scripts, _ := filepath.Glob("testdata/services-*.txt")
	var separate []string
	for _, script := range scripts {
		service := strings.TrimSuffix(strings.TrimPrefix(filepath.Base(script), "services-"), ".txt")
		separate = append(separate, service)
		t.Run(service, func(t *testing.T) {
			m, values := cloudForScript(t, service)
			wantCalled := testkit.CLIScript(t, m.Env(), "http://"+m.HTTP, script, values...)
			for a := range services.New(services.Config{}).Registry.Actions() {
				if a.Service == service {
					wantCalled(a.Of.Signs, a.Name)
				}
			}
		})
	}

	t.Run("others", func(t *testing.T) { callOtherServices(t, separate) })
}

// cloudForScript starts Mica for a service's own script, and returns the script's values.
func cloudForScript(t *testing.T, service string) (*Mica, []string) {
	if service == "backup" {
		return backupCloud(t)
	}
	m := Start(t, Options{Sim: true})
	return m, []string{"account=" + Account, "image=" + m.ImportTiny()}
}

// callOtherServices runs services.txt, which must cover all services that have no separate script.
func callOtherServices(t *testing.T, separate []string) {
	ca := "https://" + testkit.FreeAddress(t) // it is not contacted, because the requested certificate gets no validation record
	flags := []string{"--issuer-reach", "127.0.0.1", "--listen-dns", testkit.FreeAddress(t), "--acme-directory", ca, "--acme-accept-terms"}
	m, dir := Start(t, Options{Sim: true, Flags: flags}), t.TempDir()
	block := bytes.Repeat([]byte{7}, 512<<10)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "block"), block, 0o600))
	saved := "\ufeff" + strings.ReplaceAll(string(testkit.Certificate(t, "web.test")), "\n", "\r\n") // as an editor on Windows does
	public, _, _ := strings.Cut(saved, "-----BEGIN PRIVATE")
	for name, text := range map[string]string{"web.pem": saved, "clients.pem": public} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	checksum := sha256.Sum256(block)

	m.CLI("offering", "add", "--discount", "25", "--upfront", "50", "--term", "10h")
	site := issuer(t)
	browser := site.Client()
	browser.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	signedIn, err := browser.Get(site.URL + "/sign-in?client_id=cli")
	require.NoError(t, err)
	signedIn.Body.Close()
	_, token, _ := strings.Cut(strings.TrimSuffix(signedIn.Header.Get("Location"), "&state="), "id_token=")
	refusal := m.Python(codes + `print(fails("UnauthorizedOperation", as_(sts.get_federation_token(Name="nobody")["Credentials"], "ec2").describe_vpcs).split()[-1])`)

	m.Stop()
	recordHeavyTraffic(t, m) // for a cost anomaly
	m.Up()

	wantCalled := testkit.CLIScript(t, m.Env(), "http://"+m.HTTP, "testdata/services.txt", "account="+Account, "image="+m.ImportTiny(), "dir="+dir,
		"checksum="+base64.StdEncoding.EncodeToString(checksum[:]), "refusal="+refusal, fmt.Sprint("now=", time.Now().UnixMilli()),
		"issuer="+site.URL, fmt.Sprintf("thumbprint=%x", sha1.Sum(site.Certificate().Raw)), "token="+token,
		"public_key=ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ3o5c9QdVY0rVqGQ0yk1sW6a0h0o0cP1kXhXl4m7Z2b me@here",
		`look={"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":"ec2:Describe*","Resource":"*"}]}`)
	for a := range services.New(services.Config{}).Registry.Actions() {
		if slices.Contains(separate, a.Service) {
			continue
		}
		if a.Service == "course" || a.Service == "jobs" {
			continue // the AWS CLI does not have them (TestCourseOnSimulatedHosts, TestSnapshotCommands)
		}
		switch a.Name {
		case "GetCommandInvocation", "ListInventoryEntries", "DescribeInstancePatches", "StartSession", "ResumeSession":
			continue // they need a real guest (TestSystemsManager)
		}
		// The token of a subscription comes by mail (TestPeopleAreNotified), and a renewal needs a CA (TestHostedZonesAndCertificates).
		// S3 Control needs a host name, and is newer than Debian's CLI (TestBucketTagsThroughS3Control).
		if a.Service != "ec2" && a.Service != "s3control" && a.Name != "ConfirmSubscription" && a.Name != "RenewCertificate" && !slices.Contains(absentBucketSettings, a.Name) {
			wantCalled(a.Of.Signs, a.Name)
		}
	}
}
