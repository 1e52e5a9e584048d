package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/crypto/pasted"
)

// exportedProfile is all that another machine needs to call the API.
type exportedProfile struct {
	adminapi.Access
	CA string `json:"ca,omitempty"` // PEM; it replaces CABundle, which is a path on the server
}

func exportProfile(cmd *cobra.Command, endpoint string) error {
	_, a, err := serverAccess(cmd)
	if err != nil {
		return err
	}
	out := exportedProfile{Access: a}
	if endpoint != "" {
		out.Endpoint = endpoint
	}
	if a.CABundle != "" {
		pem, err := os.ReadFile(a.CABundle)
		if err != nil {
			return fmt.Errorf("read the CA bundle: %w", err)
		}
		out.CA, out.CABundle = string(pem), ""
	}
	return printJSON(cmd, out)
}

// importAccess reads an exported profile, and saves its CA certificate beside the AWS configuration.
func (o awsConfigOptions) importAccess(cmd *cobra.Command) (adminapi.Access, error) {
	var in exportedProfile
	text, err := readFileOrStdin(cmd, o.importFrom)
	if err != nil {
		return in.Access, err
	}
	err = json.Unmarshal([]byte(pasted.Text(text)), &in)
	a := in.Access
	if err != nil || a.Endpoint == "" || a.Region == "" || a.AccessKey == "" || a.SecretKey == "" ||
		strings.ContainsAny(a.Endpoint+a.Region+a.AccessKey+a.SecretKey, "\r\n") { // a line end would add settings to the profile
		return a, errors.New("the input is not the output of `mica aws-config --export`")
	}
	if a.CABundle = ""; in.CA == "" {
		return a, nil
	}
	if a.CABundle, err = filepath.Abs(filepath.Join(o.dir, url.PathEscape(o.profile)+"-ca.pem")); err != nil {
		return a, err
	}
	if err := os.MkdirAll(o.dir, 0o700); err != nil {
		return a, err
	}
	return a, atomicfile.Write(a.CABundle, []byte(in.CA), 0o644)
}

// readFileOrStdin reads a file, or standard input if the name is "-".
func readFileOrStdin(cmd *cobra.Command, name string) ([]byte, error) {
	if name != "-" {
		return os.ReadFile(name)
	}
	var data []byte
	done := make(chan error, 1)
	go func() {
		var err error
		data, err = io.ReadAll(cmd.InOrStdin())
		done <- err
	}()
	select {
	case err := <-done:
		return data, err
	case <-cmd.Context().Done(): // Ctrl-C does not interrupt the read
		return nil, context.Cause(cmd.Context())
	}
}

// loopbackAdvice explains how to reach a server whose endpoint works only on the server itself.
func loopbackAdvice(endpoint string) string {
	u, err := url.Parse(endpoint)
	if err != nil || u.Hostname() != "localhost" && !net.ParseIP(u.Hostname()).IsLoopback() {
		return ""
	}
	return fmt.Sprintf("The endpoint is a loopback address. Forward it with `ssh -N -L %s:%s SERVER`, or set listen and "+
		"server-name on the server and import the profile again.\n", u.Port(), u.Host)
}
