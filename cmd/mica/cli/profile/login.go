package profile

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/internal/base/atomicfile"
)

type loginOptions struct {
	profile, region     string
	caFile, fingerprint string
	noBrowser           bool
}

func loginCommand() *cobra.Command {
	var o loginOptions
	c := &cobra.Command{
		Use: "login [URL]", Short: "Sign in through the browser, and write a profile for mica and the AWS CLI", Args: cobra.MaximumNArgs(1),
		Long: "Open the web console at URL, where you sign in and approve this computer. The profile then has temporary credentials,\n" +
			"which end with the console's session, after at most twelve hours. To renew them, run `mica login` without URL.\n\n" +
			"If the cloud's certificate comes from Mica's own CA, the command shows that CA's fingerprint and asks you to trust it.",
		Example: "  mica login https://cloud.example.org\n" +
			"  mica login cloud.example.org:8443 --profile lab --no-browser\n" +
			"  aws --profile mica ec2 describe-instances",
		RunE: o.run,
	}
	f := c.Flags()
	f.StringVar(&o.profile, "profile", "mica", "`name` of the profile to write")
	f.StringVar(&o.region, "region", "", "`region` of the profile (default: the cloud's first region)")
	f.StringVar(&o.caFile, "ca-file", "", "`file` with the CA that has issued the cloud's certificate")
	f.StringVar(&o.fingerprint, "fingerprint", "", "trust Mica's CA if it has this SHA-256 `fingerprint`")
	f.BoolVar(&o.noBrowser, "no-browser", false, "print a link for a browser on any machine, and read the code that it shows")
	return c
}

func (o *loginOptions) run(cmd *cobra.Command, args []string) error {
	home, err := os.UserHomeDir()
	if err != nil {
		return err
	}
	if o.profile == "" || strings.ContainsAny(o.profile, "[]\"\\/%$` \t\r\n") {
		return fmt.Errorf("invalid profile name %q: use letters, digits and hyphens", o.profile)
	}
	p, err := o.choose(home, args)
	if err != nil {
		return err
	}

	cli.SetActivity("Waiting for %s to respond", p.Endpoint)
	web, ca, err := o.trust(cmd, p)
	if err != nil {
		return err
	}

	in := operator.LoginRequest{Verifier: rand.Text() + rand.Text()}
	challenge := sha256.Sum256([]byte(in.Verifier))
	link := p.Endpoint + "/login?challenge=" + base64.RawURLEncoding.EncodeToString(challenge[:])
	defer cli.Limit(cmd, 15*time.Minute)()
	if in.Code, err = cli.Either(o.noBrowser, askForCode, awaitCode)(cmd, link); err != nil {
		return err
	}
	login, err := fetchLogin(cmd.Context(), web, p.Endpoint, in)
	if err != nil {
		return err
	}

	p.Region = cmp.Or(o.region, p.Region, login.Region)
	if err := o.save(home, p.Access, ca, login); err != nil {
		return err
	}
	cli.Printf(cmd, "Signed in to the account %s as %s, until %s.\nThe profile is named %s; try: %s\n", cli.Printable(login.Account),
		cli.Printable(login.User), cli.Local(login.Ends), o.profile, cli.Either(o.profile == "mica", "mica ls", "mica ls --profile "+o.profile))
	cmd.PrintErr(otherBundle(operator.Access{CABundle: cli.Either(ca == nil, "", caPath(filepath.Dir(cli.ConfigFile(home)), o.profile))}))
	return nil
}

// choose returns the endpoint, with the profile's region and CA if the profile is already for that endpoint.
func (o *loginOptions) choose(home string, args []string) (cli.Profile, error) {
	old, err := cli.ReadProfile(home, o.profile)
	if err != nil {
		return old, err
	}
	if !old.UsesLogin && old.AccessKey+old.Region+old.Endpoint != "" {
		return old, fmt.Errorf("the profile %s exists, and is not from mica login; choose another name with --profile, or remove it from %s and %s",
			o.profile, cli.ConfigFile(home), cli.CredentialsFile(home))
	}
	if len(args) == 0 {
		return old, cli.Either(old.Endpoint == "", errors.New("name the web console's address, as in `mica login https://cloud.example.org`"), nil)
	}

	// People paste the address of any page.
	text := strings.TrimSpace(args[0])
	u, err := url.Parse(cli.Either(strings.Contains(text, "://"), text, "https://"+text))
	switch {
	case err != nil || u.Host == "" || (u.Scheme != "https" && u.Scheme != "http"):
		return old, fmt.Errorf("%q is not the address of a web console, such as https://cloud.example.org", text)
	case u.Scheme == "http" && u.Hostname() != "localhost" && !net.ParseIP(u.Hostname()).IsLoopback():
		return old, errors.New("plain HTTP would reveal the credentials; use the console's HTTPS address")
	}
	if endpoint := u.Scheme + "://" + u.Host; endpoint != strings.TrimSuffix(old.Endpoint, "/") {
		return cli.Profile{Access: operator.Access{Endpoint: endpoint}}, nil
	}
	old.Endpoint = strings.TrimSuffix(old.Endpoint, "/")
	return old, nil
}

func askForCode(cmd *cobra.Command, link string) (string, error) {
	cmd.PrintErrf("Open this link, and enter the code that it shows:\n\n    %s\n\nCode: ", link)
	return cli.Interruptible(cmd, func() (string, error) {
		line, _ := bufio.NewReader(cmd.InOrStdin()).ReadString('\n')
		code := strings.Join(strings.Fields(line), "")
		return code, cli.Either(code == "", errors.New("no code was entered"), nil)
	})
}

// awaitCode opens a browser, which brings the code to a port of this machine (RFC 8252, 7.3). A link that somebody else has sent
// therefore gives that person nothing.
func awaitCode(cmd *cobra.Command, link string) (string, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", fmt.Errorf("%w; try --no-browser", err)
	}
	state, codes := rand.Text(), make(chan string, 1)
	server := &http.Server{ReadHeaderTimeout: 10 * time.Second, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Query().Get("state") != state {
			http.NotFound(w, r)
			return
		}
		w.Header().Set("Connection", "close")
		fmt.Fprintln(w, "You can close this tab and return to the terminal.")
		_ = http.NewResponseController(w).Flush() // the command may end at once
		select {
		case codes <- r.URL.Query().Get("code"):
		default:
		}
	})}
	go server.Serve(l)
	defer func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		_ = server.Shutdown(ctx) // a browser's spare connection is not worth waiting for
	}()

	link += fmt.Sprintf("&port=%d&state=%s", l.Addr().(*net.TCPAddr).Port, state)
	cmd.PrintErrf("Approve the sign-in in your browser. If it does not open, go to:\n\n    %s\n\n"+
		"If the browser is on another machine, press Ctrl-C and add --no-browser.\n", link)
	openBrowser(link)

	defer cli.BeginActivity("Waiting for your approval in the browser")()
	select {
	case code := <-codes:
		return code, nil
	case <-cmd.Context().Done():
		return "", errors.New("the sign-in was not approved")
	}
}

// openBrowser ignores errors, because the link has been printed.
func openBrowser(link string) {
	words := []string{"xdg-open"}
	switch {
	case os.Getenv("BROWSER") != "":
		words = []string{os.Getenv("BROWSER")}
	case runtime.GOOS == "darwin":
		words = []string{"open"}
	case runtime.GOOS == "windows":
		words = []string{"rundll32", "url.dll,FileProtocolHandler"}
	}
	if c := exec.Command(words[0], append(words[1:], link)...); c.Start() == nil {
		go c.Wait()
	}
}

func fetchLogin(ctx context.Context, web *http.Client, endpoint string, in operator.LoginRequest) (out operator.Login, _ error) {
	body, _ := json.Marshal(in) // strings always encode
	text, err := fetch(ctx, web, http.MethodPost, endpoint+operator.RemotePrefix+operator.PathLogin, body)
	if err != nil {
		return out, err
	}
	if json.Unmarshal(text, &out) != nil || out.Token == "" || strings.ContainsAny(out.Region, "\r\n") { // a line end would add settings
		return out, fmt.Errorf("%s does not answer like Mica", endpoint)
	}
	return out, nil
}

// fetch returns the body of a successful response. A refusal is an *operator.Error.
func fetch(ctx context.Context, web *http.Client, method, address string, body []byte) ([]byte, error) {
	r, err := http.NewRequestWithContext(ctx, method, address, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	response, err := web.Do(r)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()

	text, err := io.ReadAll(io.LimitReader(response.Body, 64<<10))
	if response.StatusCode != http.StatusOK {
		return nil, &operator.Error{Status: response.StatusCode, Message: cli.Printable(fmt.Sprintf("%.300s", bytes.TrimSpace(text)))}
	}
	return text, err
}

// save writes the credentials, and then a profile whose credential_process prints them.
func (o *loginOptions) save(home string, a operator.Access, ca []byte, login operator.Login) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	config, file := cli.ConfigFile(home), cli.LoginFile(home, o.profile)
	text, _ := json.Marshal(login) // strings and a time always encode
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return err
	}
	if err := atomicfile.Write(file, text, 0o600); err != nil {
		return err
	}

	a.CABundle = ""
	if ca != nil {
		a.CABundle = caPath(filepath.Dir(config), o.profile)
		if err := atomicfile.Write(a.CABundle, ca, 0o644); err != nil {
			return err
		}
	}

	// The AWS CLI splits the line like a shell, and on Windows like the C runtime. Double quotes suit both.
	process := fmt.Sprintf(`credential_process = "%s" %s%s`, program, cli.CredentialsCommand, o.profile)
	return setSection(config, configSection(o.profile), append(settingsOf(a), process))
}

func credentialsCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "credentials", Short: "Print the credentials of mica login for the AWS CLI and SDKs", Args: cobra.NoArgs, Hidden: true,
		RunE: func(cmd *cobra.Command, _ []string) error {
			home, _ := os.UserHomeDir() // without a home directory, the file is not found
			l, err := cli.ReadLogin(home, cli.String(cmd, "profile"))
			if err != nil {
				return err
			}
			return cli.PrintJSON(cmd, map[string]any{
				"Version": 1, "AccessKeyId": l.AccessKey, "SecretAccessKey": l.SecretKey, "SessionToken": l.Token,
				"Expiration": l.Ends.UTC().Format(time.RFC3339),
			})
		},
	}
	c.Flags().String("profile", "mica", "`name` of the profile")
	return c
}

func logoutCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "logout", Short: "Revoke the credentials of mica login", Args: cobra.NoArgs, Example: "  mica logout",
		Long: "End the session that `mica login` has begun, and delete its credentials. The browser stays signed in.",
		RunE: logout,
	}
	c.Flags().String("profile", "mica", "`name` of the profile")
	return c
}

func logout(cmd *cobra.Command, _ []string) error {
	home, _ := os.UserHomeDir() // without a home directory, the file is not found
	name := cli.String(cmd, "profile")
	var revoked error
	if l, err := cli.ReadLogin(home, name); err == nil {
		revoked = revoke(cmd, home, name, l)
	}

	// Always delete the file, because the computer may be shared.
	switch err := os.Remove(cli.LoginFile(home, name)); {
	case errors.Is(err, os.ErrNotExist):
		return fmt.Errorf("the profile %s is not signed in", name)
	case err != nil:
		return err
	case revoked != nil:
		return fmt.Errorf("the credentials are deleted here, but not revoked: %w; end the session under My account in the console", revoked)
	}
	cli.Println(cmd, "Signed out.")
	return nil
}

func revoke(cmd *cobra.Command, home, name string, l operator.Login) error {
	p, err := cli.ReadProfile(home, name)
	if err != nil {
		return err
	}
	api, err := p.With(l).Connect()
	if err != nil {
		return err
	}
	r, err := api.SignedRequest(cmd.Context(), http.MethodDelete, operator.PathLogin, nil)
	if err != nil {
		return err
	}
	response, err := api.HTTP.Do(r)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK && response.StatusCode != http.StatusForbidden { // forbidden credentials have already ended
		return errors.New(response.Status)
	}
	return nil
}
