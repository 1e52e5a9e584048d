package main

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"
	"gopkg.in/ini.v1"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/internal/client"
	"github.com/micacloud/mica/internal/client/useragent"
	"github.com/micacloud/mica/internal/net/redirect"
)

// awsClient calls the API as an account's user, from any machine. newAWSClient finds its endpoint and credentials.
type awsClient struct {
	*client.Client
	http     *http.Client
	endpoint string
	keys     client.Credentials
}

// clientFlags adds the flags that choose the endpoint and the credentials.
func clientFlags(c *cobra.Command) {
	c.Flags().String("profile", "", "`name` of the AWS profile to use (default: AWS_PROFILE, or mica; root on a server needs none)")
	c.Flags().String("endpoint-url", "", "`URL` of the API (default: AWS_ENDPOINT_URL, or the profile's endpoint)")
	c.Flags().String("region", "", "`region` to use (default: AWS_REGION, or the profile's region)")
}

// flagValue returns a string flag, or "" if the command does not have the flag.
func flagValue(cmd *cobra.Command, name string) string {
	value, _ := cmd.Flags().GetString(name)
	return value
}

// clientAccess is an endpoint with credentials. Any field may be empty.
type clientAccess struct {
	adminapi.Access
	token string
}

func (a clientAccess) complete() bool { return a.Endpoint != "" && a.Region != "" && a.AccessKey != "" }

// choseCloudByFlag reports whether the command line names a profile or an endpoint.
func choseCloudByFlag(cmd *cobra.Command) bool {
	return flagValue(cmd, "profile") != "" || flagValue(cmd, "endpoint-url") != ""
}

// choseCloud reports whether the command line or the environment names a profile or an endpoint.
func choseCloud(cmd *cobra.Command) bool {
	return choseCloudByFlag(cmd) || os.Getenv("AWS_PROFILE") != "" || os.Getenv("AWS_ENDPOINT_URL") != ""
}

// newAWSClient returns a client with the first of these that applies: the profile or endpoint that the user named, the
// server on this machine, and the profile "mica". Keys in the environment replace the keys, except those of --profile.
func newAWSClient(cmd *cobra.Command) (*awsClient, error) {
	profile := cmp.Or(flagValue(cmd, "profile"), os.Getenv("AWS_PROFILE"), "mica")
	home, _ := os.UserHomeDir() // without a home directory, the files are not found
	a, profileErr := readProfile(home, profile)
	a.CABundle = cmp.Or(os.Getenv("AWS_CA_BUNDLE"), a.CABundle)
	// The image commands prefer the profile, which scripts on one cloud's server use to reach another cloud.
	prefersProfile := a.Endpoint != "" && cmd.HasParent() && cmd.Parent().Name() == "image"
	envKey := os.Getenv("AWS_ACCESS_KEY_ID")
	var serverErr error
	if !choseCloud(cmd) && !prefersProfile {
		var own adminapi.Access
		if _, own, serverErr = serverAccess(cmd); serverErr == nil {
			a, profileErr = clientAccess{Access: own}, nil
		} else if a.Endpoint != "" && envKey != "" && envKey != a.AccessKey {
			// The key may be meant for AWS. Ignoring it is no better, because the profile may have more rights.
			return nil, fmt.Errorf("AWS_ACCESS_KEY_ID is set, but it may not be meant for %s; pass --profile mica to use the "+
				"profile's key, or set AWS_PROFILE=mica to use the key in the environment", a.Endpoint)
		}
	}
	if profileErr != nil {
		return nil, profileErr
	}
	a.Endpoint = cmp.Or(flagValue(cmd, "endpoint-url"), os.Getenv("AWS_ENDPOINT_URL"), a.Endpoint)
	a.Region = cmp.Or(flagValue(cmd, "region"), os.Getenv("AWS_REGION"), os.Getenv("AWS_DEFAULT_REGION"), a.Region)
	if flagValue(cmd, "profile") == "" && envKey != "" {
		a.AccessKey, a.SecretKey, a.token = envKey, os.Getenv("AWS_SECRET_ACCESS_KEY"), os.Getenv("AWS_SESSION_TOKEN")
	}
	if isAWS(a.Endpoint) {
		return nil, fmt.Errorf("the endpoint %s belongs to AWS, not to Mica; check --profile, --endpoint-url, AWS_PROFILE and AWS_ENDPOINT_URL", a.Endpoint)
	}
	if a.complete() {
		return a.client()
	}
	err := fmt.Errorf("profile %q is missing endpoint_url, region or keys; to get a profile from a server, run "+
		"`ssh root@SERVER mica aws-config --export | mica aws-config --import -`", profile)
	if serverErr != nil {
		err = fmt.Errorf("%w.\nYou can also use a profile, but %w", serverErr, err)
	}
	return nil, err
}

// awsHost matches AWS's own EC2 endpoints. It does not match the name of an EC2 instance or load balancer, where Mica may run.
var awsHost = regexp.MustCompile(`(^|\.)ec2(-fips)?\.([a-z0-9-]+\.)*(amazonaws\.(com|com\.cn|eu)|api\.aws|amazonwebservices\.com\.cn)\.?$`)

func isAWS(endpoint string) bool {
	u, err := url.Parse(endpoint)
	return err == nil && awsHost.MatchString(strings.ToLower(u.Hostname()))
}

// readProfile reads a profile from the AWS CLI's files. A missing file or profile is not an error.
func readProfile(home, profile string) (a clientAccess, err error) {
	load := func(variable, name string) (*ini.File, error) {
		return ini.LooseLoad(cmp.Or(os.Getenv(variable), filepath.Join(home, ".aws", name)))
	}
	configFile, err := load("AWS_CONFIG_FILE", "config")
	if err != nil {
		return a, fmt.Errorf("read the AWS configuration: %w", err)
	}
	secretsFile, err := load("AWS_SHARED_CREDENTIALS_FILE", "credentials")
	if err != nil {
		return a, fmt.Errorf("read the AWS credentials: %w", err)
	}
	section := "profile " + profile
	if profile == "default" {
		section = profile
	}
	config, secrets := configFile.Section(section), secretsFile.Section(profile)
	a.Endpoint, a.Region, a.CABundle = config.Key("endpoint_url").String(), config.Key("region").String(), config.Key("ca_bundle").String()
	a.AccessKey, a.SecretKey = secrets.Key("aws_access_key_id").String(), secrets.Key("aws_secret_access_key").String()
	a.token = secrets.Key("aws_session_token").String()
	return a, nil
}

func (a clientAccess) client() (*awsClient, error) {
	t := http.DefaultTransport.(*http.Transport).Clone()
	if a.CABundle != "" {
		pem, err := os.ReadFile(a.CABundle)
		if err != nil {
			return nil, fmt.Errorf("read the CA bundle: %w", err)
		}
		t.TLSClientConfig = &tls.Config{RootCAs: x509.NewCertPool()}
		if !t.TLSClientConfig.RootCAs.AppendCertsFromPEM(pem) {
			return nil, fmt.Errorf("the CA bundle %s contains no certificate", a.CABundle)
		}
	}
	web := &http.Client{CheckRedirect: redirect.KeepHTTPS, Transport: t, Timeout: 5 * time.Minute}
	keys := client.Credentials{AccessKey: a.AccessKey, Secret: a.SecretKey, Token: a.token}
	return &awsClient{
		Client: client.New(web, a.Endpoint, a.Region, keys, useragent.CLI+"/"+version), http: web,
		endpoint: strings.TrimSuffix(a.Endpoint, "/"), keys: keys,
	}, nil
}

// serverAccess asks the server on this machine for its endpoint and the operator's key.
func serverAccess(cmd *cobra.Command) (admin *adminClient, a adminapi.Access, err error) {
	if admin, err = newAdminClient(cmd); err != nil {
		return nil, a, err
	}
	path := "/v1/access?local" // commands on the server must not depend on DNS or a proxy
	if cmd.Name() == "aws-config" {
		path = "/v1/access" // a profile is also for other machines
	}
	err = admin.do(cmd.Context(), http.MethodGet, path, nil, &a)
	return admin, a, err
}

// isNoServer reports whether an error of the admin socket means that no server on this machine answers this user.
func isNoServer(err error) bool {
	_, ok := errors.AsType[syscall.Errno](err)
	return ok
}

// commandLine returns a mica command for a shell, with the flags by which cmd reached its cloud.
func commandLine(cmd *cobra.Command, words ...string) string {
	for _, name := range []string{"profile", "endpoint-url", "region", "config", "data-dir", "run-dir", "name-prefix"} {
		if cmd.Flags().Changed(name) {
			words = append(words, "--"+name, flagValue(cmd, name))
		}
	}
	quoted := make([]string, len(words))
	for n, word := range words {
		quoted[n] = word
		if word == "" || strings.Trim(word, shellSafe) != "" {
			quoted[n] = "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
		}
	}
	return strings.Join(quoted, " ")
}

const shellSafe = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./:@,+"
