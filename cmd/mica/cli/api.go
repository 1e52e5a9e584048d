package cli

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"gopkg.in/ini.v1"

	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/client/useragent"
	"github.com/micacloud/mica/internal/net/redirect"
)

// API calls the API as an account's user, from any machine.
type API struct {
	*client.Client
	HTTP     *http.Client
	Endpoint string
	Keys     client.Credentials
}

// WithProfile adds the flags that choose the endpoint and the credentials. A command keeps its own flags with these names.
func WithProfile(c *cobra.Command) *cobra.Command {
	var f pflag.FlagSet
	f.String("profile", "",
		"`name` of the AWS profile to use (default: AWS_PROFILE, or mica; root on a server needs none)")
	f.String("endpoint-url", "", "`URL` of the API (default: AWS_ENDPOINT_URL, or the profile's endpoint)")
	f.String("region", "", "`region` to use (default: AWS_REGION, or the profile's region)")
	c.Flags().AddFlagSet(&f)
	return c
}

// OnAPI makes a command run with a client of the API, and adds the flags of WithProfile.
func OnAPI(c *cobra.Command, run func(*cobra.Command, *API, []string) error) *cobra.Command {
	c.RunE = func(cmd *cobra.Command, args []string) error {
		api, err := NewAPI(cmd)
		if err != nil {
			return err
		}
		return run(cmd, api, args)
	}
	return WithProfile(c)
}

// NamesFrom completes the names that list gets from the API.
func NamesFrom(list func(*cobra.Command, *API) []string) Names {
	return func(cmd *cobra.Command) []string {
		api, err := NewAPI(cmd)
		if err != nil {
			return nil
		}
		return list(cmd, api)
	}
}

// Profile is an endpoint with credentials. Any field may be empty.
type Profile struct {
	operator.Access
	token string
	// UsesLogin says that the keys come from `mica login`.
	UsesLogin bool
}

// ChoseCloudByFlag reports whether the command line names a profile or an endpoint.
func ChoseCloudByFlag(cmd *cobra.Command) bool {
	return String(cmd, "profile") != "" || String(cmd, "endpoint-url") != ""
}

// ChoseCloud reports whether the command line or the environment names a profile or an endpoint.
func ChoseCloud(cmd *cobra.Command) bool {
	return ChoseCloudByFlag(cmd) || os.Getenv("AWS_PROFILE") != "" || os.Getenv("AWS_ENDPOINT_URL") != ""
}

func profileName(cmd *cobra.Command) string {
	return cmp.Or(String(cmd, "profile"), os.Getenv("AWS_PROFILE"), "mica")
}

// NewAPI returns a client with the first of these that applies: the profile or endpoint that the user named, the
// server on this machine, and the profile "mica". Keys in the environment replace the keys, except those of --profile.
func NewAPI(cmd *cobra.Command) (*API, error) {
	profile := profileName(cmd)
	home, _ := os.UserHomeDir() // without a home directory, the files are not found
	a, profileErr := ReadProfile(home, profile)
	a.CABundle = cmp.Or(os.Getenv("AWS_CA_BUNDLE"), a.CABundle)

	// The image commands prefer the profile, which scripts on one cloud's server use to reach another cloud.
	prefersProfile := a.Endpoint != "" && cmd.HasParent() && cmd.Parent().Name() == "image"
	envKey := os.Getenv("AWS_ACCESS_KEY_ID")
	if a.UsesLogin && (envKey == "" || String(cmd, "profile") != "") {
		var l operator.Login
		l, profileErr = ReadLogin(home, profile)
		a = a.With(l)
	}
	var serverErr error
	if !ChoseCloud(cmd) && !prefersProfile {
		var own operator.Access // with "local", so that commands on the server do not depend on DNS or a proxy
		if own, serverErr = GetHere[operator.Access](cmd, "/v1/access?local"); serverErr == nil {
			a, profileErr = Profile{Access: own}, nil
		} else if a.Endpoint != "" && envKey != "" && envKey != a.AccessKey {
			// The key may be meant for AWS. Ignoring it is no better, because the profile may have more rights.
			return nil, fmt.Errorf("AWS_ACCESS_KEY_ID is set, but it may not be meant for %s; pass --profile mica to "+
				"use the profile's key, or set AWS_PROFILE=mica to use the key in the environment", a.Endpoint)
		}
	}
	if profileErr != nil {
		return nil, profileErr
	}

	a.Endpoint = cmp.Or(String(cmd, "endpoint-url"), os.Getenv("AWS_ENDPOINT_URL"), a.Endpoint)
	a.Region = cmp.Or(String(cmd, "region"), os.Getenv("AWS_REGION"), os.Getenv("AWS_DEFAULT_REGION"), a.Region)
	if String(cmd, "profile") == "" && envKey != "" {
		a.AccessKey, a.SecretKey, a.token = envKey, os.Getenv("AWS_SECRET_ACCESS_KEY"), os.Getenv("AWS_SESSION_TOKEN")
	}
	if isAWS(a.Endpoint) {
		return nil, fmt.Errorf("the endpoint %s belongs to AWS, not to Mica; check --profile, --endpoint-url, "+
			"AWS_PROFILE and AWS_ENDPOINT_URL", a.Endpoint)
	}
	if a.Endpoint != "" && a.Region != "" && a.AccessKey != "" {
		return a.Connect()
	}

	err := fmt.Errorf("profile %q is missing endpoint_url, region or keys; run `mica login URL` with the address of your cloud's web "+
		"console, or import the operator's key with `ssh root@SERVER mica aws-config --export | mica aws-config --import -`", profile)
	if serverErr != nil && !errors.Is(serverErr, operator.ErrOnlyClient) {
		err = fmt.Errorf("%w.\nYou can also use a profile, but %w", serverErr, err)
	}
	return nil, err
}

// awsHost matches AWS's own EC2 endpoints. It does not match the name of an EC2 instance or load balancer, where Mica
// may run.
var awsHost = regexp.MustCompile(`(^|\.)ec2(-fips)?\.([a-z0-9-]+\.)*(amazonaws\.(com|com\.cn|eu)|api\.aws|amazonwebservices\.com\.cn)\.?$`)

func isAWS(endpoint string) bool {
	u, err := url.Parse(endpoint)
	return err == nil && awsHost.MatchString(strings.ToLower(u.Hostname()))
}

// ReadProfile reads a profile from the AWS CLI's files. A missing file or profile is not an error.
func ReadProfile(home, profile string) (a Profile, err error) {
	configFile, err := ini.LooseLoad(ConfigFile(home))
	if err != nil {
		return a, fmt.Errorf("read the AWS configuration: %w", err)
	}
	secretsFile, err := ini.LooseLoad(CredentialsFile(home))
	if err != nil {
		return a, fmt.Errorf("read the AWS credentials: %w", err)
	}

	section := Either(profile == "default", profile, "profile "+profile)
	config, secrets := configFile.Section(section), secretsFile.Section(profile)
	a.Endpoint, a.Region, a.CABundle = config.Key("endpoint_url").String(), config.Key("region").String(),
		config.Key("ca_bundle").String()
	a.AccessKey, a.SecretKey = secrets.Key("aws_access_key_id").String(), secrets.Key("aws_secret_access_key").String()
	a.UsesLogin = a.AccessKey == "" && strings.HasSuffix(config.Key("credential_process").String(), CredentialsCommand+profile)
	a.token = secrets.Key("aws_session_token").String()
	return a, nil
}

// Connect returns a client of the endpoint.
func (a Profile) Connect() (*API, error) {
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
	c := client.New(web, a.Endpoint, a.Region, keys, useragent.CLI+"/"+Version)
	reportActivity(c)

	return &API{Client: c, HTTP: web, Endpoint: strings.TrimSuffix(a.Endpoint, "/"), Keys: keys}, nil
}

// reportActivity makes the activity line show a client's waits and requests.
func reportActivity(c *client.Client) {
	c.OnWait = BeginActivity

	send := c.Send
	c.Send = func(r *http.Request, service string, body []byte) (*http.Response, error) {
		defer beginRequest()()
		return send(r, service, body)
	}
}

// IsLocalOperator reports whether the client has the operator's key of a server on this machine. A profile may also
// belong to another account or another cloud.
func (c *API) IsLocalOperator(cmd *cobra.Command) bool {
	access, err := GetHere[operator.Access](cmd, "/v1/access")
	return err == nil && access.AccessKey == c.Keys.AccessKey
}
