package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/deploy"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/guest/cpuarch"
	"github.com/micacloud/mica/internal/net/download"
)

func imageCommand() *cobra.Command {
	c := &cobra.Command{Use: "image", Short: "Download, build, import, export, list and delete images"}
	c.AddCommand(imageGetCommand(), imageCatalogCommand(), imageImportCommand(), imageListCommand(), imageBuildCommand(), imageUploadCommand(), imageExportCommand())
	c.AddCommand(imageAliasCommand(), imageDeleteCommand())
	return c
}

func imageImportCommand() *cobra.Command {
	var in adminapi.Image
	var sha512 string
	c := &cobra.Command{
		Use:   "import PATH-or-URL",
		Short: "Import a disk image or an ISO as an AMI",
		Long: "Validate a disk image, store it, and register it as an AMI. The supported formats are qcow2, raw, VMDK, VHD,\n" +
			"VHDX, VDI and OVA, optionally compressed as .gz, .xz, .zst, .bz2, .zip or .tar.gz. The format is detected from\n" +
			"the content, not from the file name. An OVA can have several disks, and its descriptor selects the boot mode,\n" +
			"the platform and the hardware set.\n\n" +
			"An ISO becomes an AMI with an empty root volume and a CD. To use a hybrid ISO as a disk, add --format raw.",
		Args: cobra.ExactArgs(1),
		Example: "  mica image import disk.qcow2 --name web\n" +
			"  mica image import https://example.org/disk.qcow2.xz --sha256 CHECKSUM",
		RunE: func(cmd *cobra.Command, args []string) error {
			source, isURL, err := imageSource(args[0])
			if err != nil {
				return err
			}
			if isURL && in.SHA256 == "" && sha512 == "" {
				return errors.New("importing from a URL requires --sha256 or --sha512 to verify the download")
			}
			digest, err := givenDigest(in.SHA256, sha512)
			if err != nil {
				return err
			}
			if in.Format != "" && !slices.Contains(imagestore.Formats, imagestore.Format(in.Format)) {
				return fmt.Errorf("invalid --format %q: expected one of %v; omit it to detect the format", in.Format, imagestore.Formats)
			}
			if in.Name == "" {
				in.Name = nameOfFile(source)
			}
			if !isURL && sha512 != "" {
				return fmt.Errorf("--sha512 is supported only for URLs; compare the checksum with the output of sha512sum %s", source)
			}
			if !isURL {
				return importImage(cmd, source, in)
			}
			return importURL(cmd, args[0], digest, in)
		},
	}
	imageFlags(c, &in)
	platformFlag(c, &in.Platform)
	c.Flags().StringVar(&in.SHA256, "sha256", "", "expected SHA-256 `checksum` of the file; a URL requires this flag or --sha512")
	c.Flags().StringVar(&sha512, "sha512", "", "expected SHA-512 `checksum` of the file; only for URLs")
	c.Flags().StringVar(&in.Format, "format", "", "expected disk `format`, one of: "+strings.Trim(fmt.Sprint(imagestore.Formats), "[]")+" (default: detected)")
	return c
}

// givenDigest returns the digest that a flag has, if any.
func givenDigest(sha256, sha512 string) (download.Digest, error) {
	switch {
	case sha256 != "" && sha512 != "":
		return "", errors.New("specify either --sha256 or --sha512, not both")
	case sha256 == "" && sha512 == "":
		return "", nil
	}
	d, err := download.ParseDigest(sha256 + sha512)
	if err == nil && (d.SHA256() == "") != (sha256 == "") {
		err = errors.New("--sha256 requires 64 hexadecimal digits, and --sha512 requires 128")
	}
	return d, err
}

func imageFlags(c *cobra.Command, in *adminapi.Image) {
	c.Flags().StringVar(&in.Name, "name", "", "`name` of the AMI (default: derived from the source)")
	c.Flags().StringVar(&in.Description, "description", "", "description of the AMI")
	c.Flags().StringVar(&in.Region, "region", "", "`region` of the AMI (default: the first region)")
	archFlag(c, &in.Arch)
	c.Flags().StringVar(&in.BootMode, "boot-mode", "", "boot `mode`: legacy-bios, uefi or uefi-preferred (default: detected from the disk)")
	c.Flags().BoolVar(&in.SecureBoot, "secure-boot", false, "enable UEFI Secure Boot for instances; requires --boot-mode uefi")
	c.Flags().StringVar(&in.TPM, "tpm", "", "give instances a TPM of this `version`, which must be v2.0; requires --boot-mode uefi")
	c.Flags().BoolVar(&in.Public, "public", true, "let every account launch the AMI")
	c.Flags().IntVar(&in.RootGiB, "root-size", 0, "default size of the root volume in `GiB`; a larger disk keeps its size (default 8, or 20 for an ISO)")
	importAliasFlags(c)
}

// imageEndings are what the names of files end in that people have disks in.
var imageEndings = strings.Fields(".gz .xz .zst .bz2 .zip .tar .tgz .txz .qcow2 .img .raw .vmdk .vhd .vhdx .vdi .ova .iso")

// nameOfFile is what an image is called by its file: debian-12 for debian-12.qcow2.xz.
func nameOfFile(file string) string {
	name := path.Base(file)
	known := func(ending string) bool { return slices.Contains(imageEndings, strings.ToLower(ending)) }
	if !known(path.Ext(name)) {
		return strings.TrimSuffix(name, path.Ext(name))
	}
	for known(path.Ext(name)) && path.Ext(name) != name {
		name = strings.TrimSuffix(name, path.Ext(name))
	}
	return name
}

// imageSource returns what an argument names: a file, or the path within a URL.
func imageSource(arg string) (source string, isURL bool, err error) {
	scheme, _, found := strings.Cut(arg, "://")
	if _, err := os.Stat(arg); err == nil || !found {
		return arg, false, nil
	}
	u, err := url.Parse(arg)
	if err != nil {
		return "", false, err
	}
	if u.Scheme != "http" && u.Scheme != "https" {
		return "", false, fmt.Errorf("%s: unsupported URL scheme %s; use a file path, http or https", arg, scheme)
	}
	return u.Path, true, nil
}

func importImage(cmd *cobra.Command, path string, in adminapi.Image) error {
	c, err := newAdminClient(cmd)
	if err != nil {
		return err
	}
	c.completeArch(cmd.Context(), &in)
	if in.Path, err = filepath.Abs(path); err != nil {
		return err
	}
	check := in
	if _, err := c.checkImage(cmd.Context(), &check); err != nil {
		return fmt.Errorf("import %s: %w", path, err)
	}
	return c.registerImage(cmd, path, in)
}

// checkImage has the server say what is wrong with a description before the file comes. It
// returns the AMI when the same file has the name already, and takes out of the description
// what a server of an earlier version does not know.
func (c *adminClient) checkImage(ctx context.Context, in *adminapi.Image) (ami string, err error) {
	in.Check = true
	var out struct {
		ID string `json:"image_id"`
	}
	err = c.do(ctx, http.MethodPost, "/v1/images", in, &out)
	if err != nil && strings.Contains(err.Error(), `unknown field "source"`) {
		in.Source = ""
		err = c.do(ctx, http.MethodPost, "/v1/images", in, &out)
	}
	if err != nil && strings.Contains(err.Error(), `unknown field "check"`) {
		return "", nil // a server of an earlier version says it later
	}
	return out.ID, err
}

// registerImage makes an AMI of a file that the server can read, or has in its store.
func (c *adminClient) registerImage(cmd *cobra.Command, source string, in adminapi.Image) error {
	var out struct {
		ID    string         `json:"image_id"`
		Image adminapi.Image `json:"image"`
	}
	if err := c.do(cmd.Context(), http.MethodPost, "/v1/images", in, &out); err != nil {
		return fmt.Errorf("import %s: %w", source, err)
	}
	if out.Image.Note != "" {
		fmt.Fprintln(cmd.ErrOrStderr(), "warning:", out.Image.Note)
	}
	if out.Image.ISO {
		fmt.Fprintf(cmd.ErrOrStderr(), "The file is an ISO. Install from it with `mica launch %[1]s`, or insert it with `mica cd insert INSTANCE %[1]s`.\n", out.ID)
	}
	fmt.Fprintln(cmd.OutOrStdout(), out.ID)
	if o := out.Image.OVA; o != nil && len(o.Data) > 0 {
		if err := c.awaitImage(cmd, out.ID); err != nil {
			return err
		}
	}
	c.notePublic(cmd, out.ID)
	return c.aliasImported(cmd, out.ID)
}

// notePublic says so if every account can launch an image: that is what an import does
// unless told otherwise. The image that has the name and the contents already may be private.
func (c *adminClient) notePublic(cmd *cobra.Command, id string) {
	var all []*model.Image
	if c.do(cmd.Context(), http.MethodGet, "/v1/images", nil, &all) != nil {
		return // the import is done, and this is a remark
	}
	if slices.ContainsFunc(all, func(i *model.Image) bool { return i.ID == id && i.Public }) {
		fmt.Fprintf(cmd.ErrOrStderr(), "%s is public, so every account in this cloud can launch it. "+
			"To keep an image private, import it with --public=false\n", id)
	}
}

func imageListCommand() *cobra.Command {
	return withJSON(&cobra.Command{
		Use: "list", Short: "List images", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			var all []*model.Image
			if err := c.do(cmd.Context(), http.MethodGet, "/v1/images", nil, &all); err != nil {
				return err
			}
			if wantsJSON(cmd) {
				return printList(cmd, all)
			}
			t := newTable(cmd)
			t.AppendHeader(table.Row{"image", "name", "region", "arch", "state", "size", "disk", "digest"})
			for _, i := range all {
				t.AppendRow(table.Row{i.ID, i.Name, i.Region, i.Arch, i.State, mib(i.SizeBytes), mib(i.VirtualBytes), i.Digest[:min(12, len(i.Digest))]})
			}
			t.Render()
			return nil
		},
	})
}

func imageBuildCommand() *cobra.Command {
	var in adminapi.Image
	var only, suite string
	c := &cobra.Command{
		Use: "build debian|tiny", Short: "Build an image from this machine's package sources and import it",
		Args: cobra.MatchAll(cobra.ExactArgs(1), cobra.OnlyValidArgs), ValidArgs: []string{"debian", "tiny"},
		Example: "  mica image build debian\n" +
			"  mica image build debian --suite trixie --output trixie.qcow2",
		RunE: func(cmd *cobra.Command, args []string) error {
			if suite != "" && args[0] != "debian" {
				return fmt.Errorf("--suite applies only to debian, not to %s", args[0])
			}
			if only != "" {
				if err := deploy.BuildImage(cmd.Context(), deploy.Image{Name: args[0], Suite: suite, Arch: cpuarch.Arch(in.Arch)}, only, cmd.ErrOrStderr()); err != nil {
					return err
				}
				fmt.Fprintln(cmd.OutOrStdout(), only)
				return nil
			}
			if in.Name == "" {
				in.Name = strings.TrimSuffix(args[0]+"-"+suite, "-")
			}
			in.Format = "qcow2"
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			c.completeArch(cmd.Context(), &in)
			check := in
			check.SHA256 = strings.Repeat("0", 64) // no file is built twice, so a name that is taken stays so
			if _, err := c.checkImage(cmd.Context(), &check); err != nil {
				return err
			}
			dir, err := os.MkdirTemp(buildDir(), "mica-image-")
			if err != nil {
				return err
			}
			defer os.RemoveAll(dir)
			out := filepath.Join(dir, args[0]+".qcow2")
			if err := deploy.BuildImage(cmd.Context(), deploy.Image{Name: args[0], Suite: suite, Arch: cpuarch.Arch(in.Arch)}, out, cmd.ErrOrStderr()); err != nil {
				return err
			}
			return importImage(cmd, out, in)
		},
	}
	imageFlags(c, &in)
	c.Flags().StringVar(&only, "output", "", "write the image to this `file` instead of importing it")
	c.Flags().StringVar(&suite, "suite", "", "Debian `release`: bookworm, trixie or sid (default: the release of this machine)")
	return c
}

// buildDir is where images are built: /tmp is often in memory, and a disk takes gigabytes.
func buildDir() string {
	if dir := os.Getenv("TMPDIR"); dir != "" {
		return dir
	}
	return "/var/tmp"
}

func newTable(cmd *cobra.Command) table.Writer {
	t := table.NewWriter()
	t.SetOutputMirror(cmd.OutOrStdout())
	t.SetStyle(table.StyleLight)
	return t
}

func mib(n int64) string { return fmt.Sprintf("%d MiB", n>>20) }
