package e2e

import (
	"encoding/base64"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// PlantSecrets gives a single server every kind of secret that Mica stores, and returns them together with the secrets that
// Mica has made itself. It restarts Mica, which from then on reads SecretsFile and logs at the debug level.
//
// It launches one instance from image, with user data. Call it before the server opens its cluster port.
func (m *Mica) PlantSecrets(image string) Secrets {
	m.t.Helper()
	s := Secrets{"the setting root-secret-key": []byte(SecretKey)}

	// Every request with a secret fails, so that Mica has something to log.
	refusing := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusForbidden)
	}))
	m.t.Cleanup(refusing.Close)
	address := refusing.Listener.Addr().String()

	m.Stop()
	m.plantSettings(s, address)
	m.Up()
	require.NoError(m.t, m.process.HostsReady(patience))
	m.plantThroughTheAPI(s, image, address)

	m.Stop()
	m.plantInEverySealedField(s)
	m.Up()
	require.NoError(m.t, m.process.HostsReady(patience))

	s.AddKeyFiles(m.t, m.Dir)
	return s
}

// SecretsFile is the settings file that PlantSecrets writes.
func (m *Mica) SecretsFile() string { return filepath.Join(m.Dir, "secrets.yaml") }

// secretURL has a secret in each part but its host.
func (s Secrets) secretURL(what, address string) string {
	return fmt.Sprintf("http://user:%s@%s/%s?token=%s", s.plant(what+": password"), address, s.plant(what+": path"), s.plant(what+": query"))
}

func (m *Mica) plantSettings(s Secrets, address string) {
	password := filepath.Join(m.Dir, "bgp-password")
	require.NoError(m.t, os.WriteFile(password, []byte(s.plant("the setting bgp-password-file")), 0o600))

	settings := strings.Join([]string{
		"root-access-key: " + AccessKey,
		"root-secret-key: " + SecretKey,
		"token: " + s.plant("the setting token"),
		"smtp: smtps://user:" + s.plant("the setting smtp") + "@" + address,
		"smtp-from: mica@example.org",
		"remote-write: " + s.secretURL("the setting remote-write", address),
		"bgp-password-file: " + password,
		"event-reach: [127.0.0.1/32]",
		"image-reach: [127.0.0.1/32]",
		"log-level: debug",
	}, "\n")
	require.NoError(m.t, os.WriteFile(m.SecretsFile(), []byte(settings), 0o600))

	m.opt.Flags = append(m.opt.Flags, "--config", m.SecretsFile())
	m.Extra["AWS_SECRET_ACCESS_KEY"] = s.plant("the key of the snapshots' bucket")
}

// plantThroughTheAPI creates the secrets that Mica works with, and that can therefore reach a log or a host.
func (m *Mica) plantThroughTheAPI(s Secrets, image, address string) {
	call := func(r harness.Raw) string {
		m.t.Helper()
		response, err := r.Call(m.t.Context(), m.API())
		require.NoError(m.t, err)
		return response
	}
	query := func(service, version, action string, params ...string) string {
		m.t.Helper()
		return call(harness.Query(service, harness.Form(action, version, params...)))
	}
	const ec2, iam, sns = "2016-11-15", "2010-05-08", "2010-03-31"

	userData := base64.StdEncoding.EncodeToString([]byte("#!/bin/sh\necho " + s.plant("user data") + "\n"))
	launched, err := harness.Launch(m.t.Context(), m.API(), image, "UserData", userData)
	require.NoError(m.t, err)
	m.WaitState(launched.Instances[0], "running")

	s["an account's secret key"] = []byte(m.NewAccount("planted").Keys.Secret)
	query("iam", iam, "CreateUser", "UserName", "planted")
	query("iam", iam, "CreateLoginProfile", "UserName", "planted", "Password", s.plant("a user's password")+"-A1")

	call(harness.JSON("ssm", "AmazonSSM.PutParameter", `{"Name": "planted", "Type": "SecureString", "Value": "`+s.plant("a parameter")+`"}`))

	topic := harness.Member(query("sns", sns, "CreateTopic", "Name", "planted"), "TopicArn")
	query("sns", sns, "Subscribe", "TopicArn", topic, "Protocol", "http", "Endpoint", s.secretURL("a webhook", address))

	query("ec2", ec2, "ImportSnapshot", "DiskContainer.Format", "RAW", "DiskContainer.Url",
		"http://"+address+"/disk.raw?X-Amz-Signature="+s.plant("a presigned URL"))
}

// plantInEverySealedField writes to the state of a stopped server, because some secrets need a Ceph cluster or a lost guest to
// come into being. It also collects the secrets that are already there.
func (m *Mica) plantInEverySealedField(s Secrets) {
	keys, err := seal.Load(filepath.Join(m.Dir, "data.key"))
	require.NoError(m.t, err)
	node, err := consensus.Open(consensus.Config{
		ID: "server-1", Dir: filepath.Join(m.Dir, "data", "raft"), Keys: keys, Logger: slog.New(slog.DiscardHandler),
	})
	require.NoError(m.t, err)
	defer func() { require.NoError(m.t, node.Close()) }()
	testkit.Wait(m.t, patience, "the election", node.Leader)

	require.NoError(m.t, node.Update(m.t.Context(), store.Meta{Action: "PlantSecrets", Actor: "test"}, func(tx *store.Tx) error {
		for _, table := range store.SealedTables() {
			if s.collect(tx, table) {
				continue
			}
			if err := table.Put(tx, s.rowFor(table)); err != nil {
				return err
			}
		}
		return nil
	}))
}

// collect adds the secrets in a table's rows, and reports whether each sealed field has at least one.
func (s Secrets) collect(tx *store.Tx, table store.SealedTable) (complete bool) {
	filled := map[string]bool{}

	for row := range table.List(tx) {
		for _, name := range table.Fields {
			secret := reflect.ValueOf(row).Elem().FieldByName(name).Convert(reflect.TypeFor[[]byte]()).Bytes()

			if len(secret) >= 12 { // a shorter value, such as "{}", can appear anywhere
				s[fmt.Sprintf("%s.%s of %q", table.Name(), name, table.KeyOf(row))] = secret
				filled[name] = true
			}
		}
	}
	return len(filled) == len(table.Fields)
}

// rowFor returns a row that has a secret in each sealed field. It belongs to no account, so Mica has no work to do for it.
func (s Secrets) rowFor(table store.SealedTable) any {
	row := reflect.New(table.Row)

	// Any text may be a part of the key.
	for _, field := range reflect.VisibleFields(table.Row) {
		if field.IsExported() && field.Type.Kind() == reflect.String {
			row.Elem().FieldByIndex(field.Index).SetString("planted")
		}
	}

	// Mica expects more of a live row, such as a fleet's request.
	if deleted := row.Elem().FieldByName("Deleted"); deleted.IsValid() && deleted.Type() == reflect.TypeFor[time.Time]() {
		deleted.Set(reflect.ValueOf(time.Now()))
	}

	for _, name := range table.Fields {
		field := row.Elem().FieldByName(name)
		field.Set(reflect.ValueOf(s.plant(table.Name() + "." + name)).Convert(field.Type()))
	}
	return row.Interface()
}
