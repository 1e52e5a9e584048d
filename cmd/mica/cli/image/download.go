package image

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/vbauerster/mpb/v8"
	"github.com/vbauerster/mpb/v8/decor"
	"golang.org/x/term"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/ami"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/guest/catalog"
	"github.com/micacloud/mica/internal/guest/requirements"
	"github.com/micacloud/mica/internal/net/download"
)

// firstAnswer is the timeout for a site's checksum list. The list is only a few kilobytes, so a missing internet
// connection is detected quickly.
const firstAnswer = 10 * time.Second

// catalogFlag adds the flag that names a file with more catalog images.
func catalogFlag(c *cobra.Command, file *string) {
	c.Flags().StringVar(file, "catalog", ami.CatalogVariable(), "YAML `file` that extends or replaces the image "+
		"catalog (default: MICA_CATALOG, or "+catalog.DefaultFile+" if it exists)")
}

func imageCatalogCommand() *cobra.Command {
	var file string
	c := &cobra.Command{
		Use: "catalog", Short: "List the images that mica image get can download", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			list, err := ami.LoadCatalog(cmd, file)
			return cli.Result(cmd, list, err, func() {
				header := cli.Row{"name", "system", "arch", "log in as", "needs", "from"}
				cli.Table(cmd, list, header, func(i catalog.Image) cli.Row {
					return cli.Row{i.Name, i.Title, strings.Join(i.Architectures(), ", "), i.User, minimums(i), i.Site()}
				})
			})
		},
	}
	catalogFlag(c, &file)
	return cli.WithJSON(c)
}

// minimums lists the memory and the CPU level that a catalog image needs.
func minimums(i catalog.Image) string {
	needs := requirements.Merge(i.Requirements)
	var all []string
	if needs.MemoryMiB > 0 {
		all = append(all, fmt.Sprint(needs.MemoryMiB, " MiB"))
	}
	if needs.CPULevel > 1 {
		all = append(all, requirements.LevelName(needs.CPULevel))
	}
	return strings.Join(all, ", ")
}

func imageGetCommand() *cobra.Command {
	var in adminapi.Image
	var file string
	c := &cobra.Command{
		Use: "get NAME", Short: "Download a distribution's official cloud image and import it as an AMI",
		Args: cobra.ExactArgs(1),
		Long: "Download a distribution's official cloud image, verify it against the published checksums, and register it as\n" +
			"an AMI. `mica image catalog` lists the available names.\n\n" +
			"With a profile, a host downloads the image from the server's catalog, and only --arch and --region apply.",
		Example: "  mica image get debian/13\n  mica image get fedora",
		RunE: func(cmd *cobra.Command, args []string) error {
			if !cli.UsesSocket(cmd) {
				return getThroughAPI(cmd, args[0], in.Arch)
			}
			list, err := ami.LoadCatalog(cmd, file)
			if err != nil {
				return err
			}
			image, err := list.Find(args[0])
			if err != nil {
				return err
			}
			return getImage(cmd, image, in)
		},
	}
	imageFlags(c, &in)
	catalogFlag(c, &file)
	return c
}

// getThroughAPI lets a host import an image for the caller's account.
func getThroughAPI(cmd *cobra.Command, name, arch string) (err error) {
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if f.Changed && !slices.Contains([]string{"arch", "region", "profile", "endpoint-url"}, f.Name) {
			err = fmt.Errorf("--%s needs root on a server; with a profile, only --arch and --region apply", f.Name)
		}
	})
	if err != nil {
		return err
	}

	api, err := cli.NewAPI(cmd)
	if err != nil {
		return err
	}
	id, err := ami.ImportFromCatalog(cmd, api, name, arch)
	return cli.Report(cmd, err, "%s\n", id)
}

// getImage creates an AMI from a distribution's current image. It checks Mica's state first, then the checksum list,
// and downloads the image only if it has not been imported yet.
func getImage(cmd *cobra.Command, image catalog.Image, in adminapi.Image) error {
	completeArch(cmd, &in)
	source, err := image.For(in.Arch)
	if err != nil {
		return err
	}
	named := in.Name != ""
	in.Name, in.Description = cmp.Or(in.Name, image.ImageName()), cmp.Or(in.Description, image.Description())
	in.Requirements = strings.TrimSpace(image.Requirements + " " + in.Requirements)
	check := in
	if _, err := checkImage(cmd, &check); err != nil {
		return err
	}

	sums, err := newGetter(cmd).Small(cmd.Context(), source.Checksums, firstAnswer)
	if err != nil {
		return fmt.Errorf("cannot download the checksums from %s: %w; use `mica image build debian` to build an "+
			"image from this machine's package sources, or `mica image import` to import a file", image.Site(), err)
	}
	digest, err := source.Digest(sums)
	if err != nil {
		return err
	}
	if !named {
		if in.Name, err = freeName(cmd, in.Name, digest); err != nil {
			return err
		}
	}

	cmd.PrintErrf("downloading %s from %s\n", in.Name, source.URL)
	if err := importURL(cmd, source.URL, digest, in); err != nil {
		return err
	}
	rememberUser(cmd, in.Name, image.User)
	cmd.PrintErrf("log in as %s\n", image.User)
	if image.Note != "" {
		cmd.PrintErrf("%s: %s\n", image.Title, image.Note)
	}
	return nil
}

// freeName returns name, with the start of the digest appended if a different image, such as the previous release, has
// that name. The result is deterministic, so a repeated import finds the existing image.
func freeName(cmd *cobra.Command, name string, digest download.Digest) (string, error) {
	all, err := cli.Get[[]*model.Image](cmd, "/v1/images")
	for _, i := range all {
		if i.Name == name && i.State == "available" && i.Source != string(digest) {
			return name + "-" + digest.Hex()[:8], nil
		}
	}
	return name, err
}

// GetHere does what `mica image get` does, and returns the image's ID instead of printing it.
func GetHere(cmd *cobra.Command, entry catalog.Image, region, arch string) (string, error) {
	var id strings.Builder
	get := &cobra.Command{} // has only the global flags, because the caller's --user or --as mean something else
	get.Flags().AddFlagSet(cmd.InheritedFlags())
	get.SetContext(cmd.Context())
	get.SetOut(&id)
	get.SetErr(cmd.ErrOrStderr())
	err := getImage(get, entry, adminapi.Image{Region: region, Arch: arch, Public: true})
	return strings.TrimSpace(id.String()), err
}

// importURL creates an AMI from the file at a URL. It does all checks that do not need the file before the download,
// and streams the file into the server's image store.
func importURL(cmd *cobra.Command, source string, digest download.Digest, in adminapi.Image) error {
	completeArch(cmd, &in)
	in.Source, in.SHA256 = string(digest), digest.SHA256()
	check := in
	if check.Format == "" && strings.HasSuffix(source, ".qcow2") {
		check.Format = "qcow2"
	}
	ami, err := checkImage(cmd, &check)
	if err != nil {
		return fmt.Errorf("import %s: %w", source, err)
	}
	if ami != "" {
		cmd.PrintErrln("the image has already been imported")
		cli.Println(cmd, ami)
		return aliasImported(cmd, ami)
	}

	cli.SetActivity("Downloading, checking and storing the image")
	stored, err := fetchImage(cmd, source, digest, in)
	if err != nil {
		return fmt.Errorf("import %s: %w", source, err)
	}
	in.Source, in.Digest, in.SizeBytes, in.VirtualBytes = check.Source, stored.Digest, stored.SizeBytes,
		stored.VirtualBytes
	in.Note, in.ISO, in.Requirements = stored.Note, stored.ISO, check.Requirements
	in.TakeOVA(stored.OVA)
	in.BootMode = cmp.Or(in.BootMode, stored.BootMode)
	return registerImage(cmd, source, in)
}

// newGetter returns the client for downloads.
func newGetter(cmd *cobra.Command) *download.Getter { return download.New(cli.Steps(cmd)) }

// fetchImage streams the file at source into the server's image store, and returns the server's description of the
// file.
func fetchImage(
	cmd *cobra.Command, source string, digest download.Digest, in adminapi.Image,
) (stored adminapi.Image, err error) {
	server, err := cli.FindServer(cmd)
	if err != nil {
		return stored, err
	}
	file, err := newGetter(cmd).AllowHTTPMirrors().Open(cmd.Context(), source) // verified against digest below
	if err != nil {
		return stored, err
	}
	defer file.Close()
	shown, done := progress(file, file.Size)
	defer done()
	body := &counter{r: digest.Verify(shown)}

	query := url.Values{"sha256": {in.SHA256}, "format": {in.Format}}
	put, err := http.NewRequestWithContext(cmd.Context(), http.MethodPut,
		operator.URL+adminapi.PathImageFile+"?"+query.Encode(), io.NopCloser(body))
	if err != nil {
		return stored, err
	}
	put.ContentLength = file.Size
	put.Header.Set("Expect", "100-continue") // a server without enough space refuses before the body is read
	err = server.Send(put, func(r io.Reader) error { return json.NewDecoder(r).Decode(&stored) })
	if broken := body.err.Load(); err != nil && broken != nil {
		return stored, *broken
	}
	return stored, err
}

// progress reports the progress of a long read, as a bar on a terminal and as periodic lines elsewhere. done stops the
// reporting.
func progress(r io.Reader, total int64) (shown io.Reader, done func()) {
	if !term.IsTerminal(int(os.Stderr.Fd())) {
		return progressLines(r, total)
	}

	resume := cli.PauseActivity()
	p := mpb.New(mpb.WithOutput(os.Stderr))
	bar := p.AddBar(max(total, 0), mpb.PrependDecorators(decor.CountersKibiByte("% .1f / % .1f")),
		mpb.AppendDecorators(decor.AverageSpeed(decor.SizeB1024(0), "% .1f")))
	return bar.JustProxyReader(r), func() {
		bar.Abort(false)
		p.Wait()
		resume()
	}
}

func progressLines(r io.Reader, total int64) (shown io.Reader, done func()) {
	resume := cli.PauseActivity()
	c, of := &counter{r: r}, cli.Either(total > 0, " of "+mib(total), "")
	ctx, stop := context.WithCancel(context.Background())
	go func() {
		for backoff.Sleep(ctx, 10*time.Second) {
			fmt.Fprintf(os.Stderr, "downloaded %s%s\n", mib(c.n.Load()), of)
		}
	}()
	return c, func() {
		stop()
		resume()
	}
}

// counter counts the bytes of a reader. It also keeps the reader's failure, which an HTTP client reports less clearly.
type counter struct {
	r   io.Reader
	n   atomic.Int64
	err atomic.Pointer[error]
}

func (c *counter) Read(b []byte) (int, error) {
	n, err := c.r.Read(b)
	c.n.Add(int64(n))
	if err != nil && !errors.Is(err, io.EOF) {
		c.err.Store(&err)
	}
	return n, err
}
