// Package geolocation has the commands for the data from which DNS records learn where their clients are.
package geolocation

import (
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/internal/net/geo"
	"github.com/micacloud/mica/internal/net/geo/geofile"
)

const importHelp = `Replaces the cloud's geolocation data. If a file has an error, nothing changes.

A FILE is a database in the MaxMind DB format (also as .gz or .tar.gz), or a list in CSV or text form:

  10.1.0.0/16           DE
  10.2.0.0-10.2.3.255   US-WA   47.6  -122.3
  region:eu-central-1   DE-BY   48.1  11.6

The last line says where a region and its guests are. Write AREA=FILE for a list that has only networks.
Later files override earlier ones. Within a list, the smallest network applies.`

// Command returns `mica geolocation`.
func Command() *cobra.Command {
	load := &cobra.Command{
		Use: "import FILE...", Short: "Load a database or lists of networks", Long: importHelp,
		Args: cobra.RangeArgs(1, adminapi.MaxGeolocationSources), RunE: runImport,
		Example: "  mica geolocation import GeoLite2-Country.mmdb offices.csv\n  mica geolocation import DE=de.zone FR=fr.zone",
	}
	load.Flags().Bool("countries-only", false, "keep no subdivisions and coordinates of networks, which makes the data smaller")

	show := &cobra.Command{
		Use: "show", Short: "Show the data's files, size and regions", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return cli.Show(cmd, adminapi.PathGeolocation, printData) },
	}
	locate := &cobra.Command{
		Use: "locate ADDRESS", Short: "Show where the data says that an IP address is", Args: cobra.ExactArgs(1), RunE: runLocate,
		Example: "  mica geolocation locate 10.1.2.3",
	}
	remove := &cobra.Command{Use: "delete", Short: "Delete the data", Args: cobra.NoArgs, RunE: runDelete}

	group := &cobra.Command{
		Use: "geolocation", Short: "Provide the locations of IP addresses for DNS records",
		Long: "Geolocation, geoproximity and latency records answer by the location of the client. Mica comes without such data.",
	}
	return cli.Group(group, cli.WithJSON(load), cli.WithJSON(show), cli.WithJSON(locate), cli.WithYes(remove))
}

func runImport(cmd *cobra.Command, args []string) error {
	builder := &geofile.Builder{CountriesOnly: cli.Bool(cmd, "countries-only")}
	in, err := build(builder, args)
	if errors.Is(err, geo.ErrTooLarge) && !builder.CountriesOnly {
		return fmt.Errorf("%w; try --countries-only", err)
	}
	if err != nil {
		return err
	}

	data, err := cli.Send[adminapi.GeolocationView](cmd, http.MethodPut, adminapi.PathGeolocation, in)
	return cli.Result(cmd, data, err, func() { printData(cmd, data) })
}

// build reads the files into a request.
func build(builder *geofile.Builder, args []string) (in adminapi.GeolocationImport, err error) {
	defer cli.BeginActivity("Reading the files")()

	for _, arg := range args {
		area, path := splitArea(arg)
		source, err := read(builder, area, path)
		if err != nil {
			return in, fmt.Errorf("cannot import %s: %w", path, err)
		}
		in.Sources = append(in.Sources, adminapi.GeolocationSource{File: filepath.Base(path), Database: source.Database, Built: source.Built})
	}

	table, err := builder.Table()
	if err != nil {
		return in, err
	}
	in.Table, err = table.Encode()
	return in, err
}

// splitArea separates AREA=FILE. The name of a file that exists can contain an equals sign.
func splitArea(arg string) (area, path string) {
	area, path, found := strings.Cut(arg, "=")
	if _, err := os.Stat(arg); err == nil || !found {
		return "", arg
	}
	return area, path
}

func read(builder *geofile.Builder, area, path string) (geofile.Source, error) {
	file, err := os.Open(path)
	if err != nil {
		return geofile.Source{}, errors.Unwrap(err) // the caller names the file
	}
	defer file.Close()

	if area != "" {
		return geofile.Source{}, builder.ReadArea(file, area)
	}
	return builder.Read(file)
}

func printData(cmd *cobra.Command, data adminapi.GeolocationView) {
	if data.Imported.IsZero() {
		cli.Printf(cmd, "This cloud has no geolocation data, so only default records answer. See `mica geolocation import --help`.\n")
		return
	}

	var files, regions []string
	for _, source := range data.Sources {
		text := source.File
		if !source.Built.IsZero() {
			text += fmt.Sprintf(" (%s of %s)", source.Database, source.Built.Format(time.DateOnly))
		}
		files = append(files, cli.Printable(text))
	}
	for _, name := range slices.Sorted(maps.Keys(data.Regions)) {
		regions = append(regions, name+" in "+data.Regions[name].String())
	}

	out := cmd.OutOrStdout()
	cli.Printf(cmd, "Geolocation data, imported %s\n", cli.UTC(data.Imported))
	cli.Detail(out, "file", files...)
	cli.Detail(out, "ranges", fmt.Sprintf("%d (%.1f of %d MiB)", data.Ranges, float64(data.Bytes)/(1<<20), geo.MaxEncoded>>20))
	cli.Detail(out, "countries", fmt.Sprintf("%d, with %s", data.Countries, cli.Counted(data.Subdivisions, "subdivision")))
	cli.Detail(out, "region", regions...)
}

func runLocate(cmd *cobra.Command, args []string) error {
	path := adminapi.PathLocate + "?address=" + url.QueryEscape(args[0])
	return cli.Show(cmd, path, func(cmd *cobra.Command, found adminapi.AddressLocation) {
		if !found.Known() {
			cli.Printf(cmd, "The data has no location for %s.\n", found.Network)
			return
		}

		where := found.Place.String()
		if found.Country != "" && found.Continent != "" {
			where += ", " + geo.Continents[found.Continent]
		}
		cli.Printf(cmd, "%s is in %s.\n", found.Network, where)
	})
}

func runDelete(cmd *cobra.Command, _ []string) error {
	if err := cli.AskToProceed(cmd, "Delete the geolocation data? Records for continents, countries and subdivisions will no longer answer."); err != nil {
		return err
	}

	err := cli.Call(cmd, http.MethodDelete, adminapi.PathGeolocation, nil)
	return cli.Report(cmd, err, "The geolocation data is deleted.\n")
}
