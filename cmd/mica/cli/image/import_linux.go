package image

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/ami"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/deploy"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/guest/cpuarch"
	"github.com/micacloud/mica/internal/net/download"
)

// LocalCommands returns the subcommands of `mica image` that examine or build disks on this machine.
func LocalCommands() []*cobra.Command {
	return []*cobra.Command{imageImportCommand(), imageBuildCommand(), imageUploadCommand(), imageExportCommand()}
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
			"the platform and the hardware set. For a machine that was exported as a folder, name the folder or its .ovf file.\n\n" +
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
				return fmt.Errorf("invalid --format %q: expected one of %v; omit it to detect the format",
					in.Format, imagestore.Formats)
			}

			in.Name = cmp.Or(in.Name, ami.NameOfFile(source))
			if !isURL && sha512 != "" {
				return fmt.Errorf("--sha512 is supported only for URLs; "+
					"compare the checksum with the output of sha512sum %s", source)
			}
			if !isURL {
				return importImage(cmd, source, in)
			}
			return importURL(cmd, args[0], digest, in)
		},
	}
	imageFlags(c, &in)
	platformFlag(c, &in.Platform)
	c.Flags().StringVar(&in.SHA256, "sha256", "",
		"expected SHA-256 `checksum` of the file; a URL requires this flag or --sha512")
	c.Flags().StringVar(&sha512, "sha512", "", "expected SHA-512 `checksum` of the file; only for URLs")
	c.Flags().StringVar(&in.Format, "format", "",
		"expected disk `format`, one of: "+strings.Trim(fmt.Sprint(imagestore.Formats), "[]")+" (default: detected)")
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

func importImage(cmd *cobra.Command, path string, in adminapi.Image) (err error) {
	cli.SetActivity("Checking and storing %s", filepath.Base(path))

	completeArch(cmd, &in)
	if in.Path, err = filepath.Abs(path); err != nil {
		return err
	}
	check := in
	if _, err := checkImage(cmd, &check); err != nil {
		return fmt.Errorf("import %s: %w", path, err)
	}
	in.Requirements = check.Requirements
	return registerImage(cmd, path, in)
}

// cloudKernel describes Debian's cloud kernel, which the built images have. It has neither USB nor DRM.
const cloudKernel = "usb-drivers=none gpu-drivers=none"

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
			if cli.Bool(cmd, fastLaunchFlag) && args[0] != "debian" {
				return fmt.Errorf("--fast-launch applies only to debian, not to %s", args[0])
			}
			image := deploy.Image{Name: args[0], Suite: suite, Arch: cpuarch.Arch(in.Arch)}
			cli.SetActivity("Building the image %s", args[0])
			if only != "" {
				return cli.Report(cmd, deploy.BuildImage(cmd.Context(), image, only, cmd.ErrOrStderr()), "%s\n", only)
			}

			in.Name = cmp.Or(in.Name, strings.TrimSuffix(args[0]+"-"+suite, "-"))
			in.Format = "qcow2"
			in.Requirements = strings.TrimSpace(cloudKernel + " " + in.Requirements)
			completeArch(cmd, &in)
			check := in
			check.SHA256 = strings.Repeat("0", 64) // every build produces a different file, so an existing name always conflicts
			if _, err := checkImage(cmd, &check); err != nil {
				return err
			}

			dir, err := workDir()
			if err != nil {
				return err
			}
			defer os.RemoveAll(dir)
			out := filepath.Join(dir, args[0]+".qcow2")
			image.Arch = cpuarch.Arch(in.Arch)
			if err := deploy.BuildImage(cmd.Context(), image, out, cmd.ErrOrStderr()); err != nil {
				return err
			}
			return importImage(cmd, out, in)
		},
	}
	imageFlags(c, &in)
	c.Flags().StringVar(&only, "output", "", "write the image to this `file` instead of importing it")
	c.Flags().StringVar(&suite, "suite", "",
		"Debian `release`: bookworm, trixie or sid (default: the release of this machine)")
	c.Flags().Bool(fastLaunchFlag, false, "let your launches of the image as t3.micro (t4g.micro on arm64) resume from a saved guest, in seconds")
	c.MarkFlagsMutuallyExclusive("output", fastLaunchFlag)
	return c
}

// workDir creates a directory for an image's files. /tmp is often in memory, and a disk takes gigabytes.
func workDir() (string, error) {
	return os.MkdirTemp(cmp.Or(os.Getenv("TMPDIR"), "/var/tmp"), "mica-image-")
}
