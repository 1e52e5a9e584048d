package imagestore

import (
	"archive/tar"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
)

// FormatOVA is the export format for a virtual appliance: a tar file with an OVF descriptor (the machine's settings in
// XML) and a VMDK disk.
const FormatOVA Format = "ova"

func (s *Store) exportOVA(ctx context.Context, disk string, from Format) (*Exported, error) {
	vmdk, err := s.Export(ctx, disk, from, FormatVMDK)
	if err != nil {
		return nil, err
	}
	defer vmdk.Close()

	var sectors [8]byte // the disk's size in 512-byte sectors, from the VMDK's header
	if _, err := vmdk.ReadAt(sectors[:], 12); err != nil {
		return nil, err
	}
	descriptor := fmt.Sprintf(ovfTemplate, vmdk.Size, 512*binary.LittleEndian.Uint64(sectors[:]))

	out, err := os.CreateTemp(s.imageDir(), s.tempNamePrefix)
	if err != nil {
		return nil, wrapNoSpace(s.imageDir(), err)
	}
	archive := tar.NewWriter(out)
	add := func(name string, size int64, content io.Reader) error {
		err := archive.WriteHeader(&tar.Header{Name: name, Mode: 0o644, Size: size})
		if err == nil {
			_, err = io.Copy(archive, &contextReader{ctx, content})
		}
		return err
	}

	err = errors.Join(add("image.ovf", int64(len(descriptor)), strings.NewReader(descriptor)), add("disk.vmdk", vmdk.Size, vmdk), archive.Close())
	size, endErr := out.Seek(0, io.SeekEnd)
	_, startErr := out.Seek(0, io.SeekStart)
	if err := errors.Join(err, endErr, startErr); err != nil {
		discard(out)
		return nil, wrapNoSpace(s.imageDir(), err)
	}
	return &Exported{out, size}, nil
}

// micaExportInfo is the text in ovfTemplate by which an import recognizes an OVA that Mica exported.
const micaExportInfo = "An image exported by Mica"

// ovfTemplate is the descriptor of an exported OVA: a machine with 2 processors, 2 GiB of memory, a network card and
// the disk. These are fixed, because an image does not specify a machine. The format's arguments are the bytes of the
// VMDK file and of the virtual disk.
const ovfTemplate = `<?xml version="1.0" encoding="UTF-8"?>
<Envelope xmlns="http://schemas.dmtf.org/ovf/envelope/1" xmlns:ovf="http://schemas.dmtf.org/ovf/envelope/1"
    xmlns:rasd="http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2/CIM_ResourceAllocationSettingData">
  <References><File ovf:id="file" ovf:href="disk.vmdk" ovf:size="%d"/></References>
  <DiskSection>
    <Info>Disks</Info>
    <Disk ovf:diskId="root" ovf:fileRef="file" ovf:capacity="%d" ovf:format="http://www.vmware.com/interfaces/specifications/vmdk.html#streamOptimized"/>
  </DiskSection>
  <NetworkSection><Info>Networks</Info><Network ovf:name="network"/></NetworkSection>
  <VirtualSystem ovf:id="image">
    <Info>` + micaExportInfo + `</Info>
    <VirtualHardwareSection>
      <Info>Hardware</Info>
      <Item><rasd:ElementName>processors</rasd:ElementName><rasd:InstanceID>1</rasd:InstanceID><rasd:ResourceType>3</rasd:ResourceType><rasd:VirtualQuantity>2</rasd:VirtualQuantity></Item>
      <Item><rasd:AllocationUnits>byte * 2^20</rasd:AllocationUnits><rasd:ElementName>memory</rasd:ElementName><rasd:InstanceID>2</rasd:InstanceID><rasd:ResourceType>4</rasd:ResourceType><rasd:VirtualQuantity>2048</rasd:VirtualQuantity></Item>
      <Item><rasd:Address>0</rasd:Address><rasd:ElementName>controller</rasd:ElementName><rasd:InstanceID>3</rasd:InstanceID><rasd:ResourceType>5</rasd:ResourceType></Item>
      <Item><rasd:AddressOnParent>0</rasd:AddressOnParent><rasd:ElementName>root</rasd:ElementName><rasd:HostResource>ovf:/disk/root</rasd:HostResource><rasd:InstanceID>4</rasd:InstanceID><rasd:Parent>3</rasd:Parent><rasd:ResourceType>17</rasd:ResourceType></Item>
      <Item><rasd:Connection>network</rasd:Connection><rasd:ElementName>network card</rasd:ElementName><rasd:InstanceID>5</rasd:InstanceID><rasd:ResourceType>10</rasd:ResourceType></Item>
    </VirtualHardwareSection>
  </VirtualSystem>
</Envelope>
`
