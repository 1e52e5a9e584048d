<domain type="kvm">
  <name>mica-i-0123456789abcdef0</name>
  <uuid>ec2bb8d0-e8c7-833b-9bdc-3eef7f125d96</uuid>
  <metadata><mica:boot xmlns:mica="https://github.com/micacloud/mica/xmlns/boot/1" instance="i-0123456789abcdef0" epoch="3"/></metadata>
  <memory unit="MiB">1024</memory>
  <memoryBacking>
    <nosharepages></nosharepages>
  </memoryBacking>
  <vcpu placement="static">2</vcpu>
  <sysinfo type="smbios">
    <system>
      <entry name="manufacturer">Mica</entry>
      <entry name="product">Mica instance</entry>
      <entry name="serial">ec2bb8d0-e8c7-833b-9bdc-3eef7f125d96</entry>
      <entry name="uuid">ec2bb8d0-e8c7-833b-9bdc-3eef7f125d96</entry>
    </system>
    <baseBoard>
      <entry name="manufacturer">Mica</entry>
      <entry name="asset">i-0123456789abcdef0</entry>
    </baseBoard>
  </sysinfo>
  <os>
    <type arch="x86_64" machine="q35">hvm</type>
    <bios useserial="yes"></bios>
    <smbios mode="sysinfo"></smbios>
  </os>
  <features>
    <acpi></acpi>
    <apic></apic>
  </features>
  <cpu mode="host-passthrough" check="none" migratable="on">
    <feature policy="disable" name="svm"></feature>
    <feature policy="disable" name="vmx"></feature>
  </cpu>
  <clock offset="utc">
    <timer name="rtc" tickpolicy="catchup"></timer>
    <timer name="pit" tickpolicy="delay"></timer>
    <timer name="hpet" present="no"></timer>
  </clock>
  <on_poweroff>destroy</on_poweroff>
  <on_reboot>restart</on_reboot>
  <on_crash>restart</on_crash>
  <pm>
    <suspend-to-mem enabled="no"></suspend-to-mem>
    <suspend-to-disk enabled="no"></suspend-to-disk>
  </pm>
  <devices>
    <disk type="file" device="disk">
      <driver name="qemu" type="qcow2" cache="writeback" error_policy="enospace" rerror_policy="report" discard="unmap"></driver>
      <source file="/var/lib/mica/volumes/vol-0aaaaaaaaaaaaaaaa.qcow2"></source>
      <backingStore type="file">
        <format type="qcow2"></format>
        <source file="/var/lib/mica/images/sha256-00ff.qcow2">
          <seclabel model="dac" relabel="no"></seclabel>
        </source>
        <backingStore></backingStore>
      </backingStore>
      <target dev="vda" bus="virtio"></target>
      <serial>vol0aaaaaaaaaaaaaaaa</serial>
      <boot order="1"></boot>
    </disk>
    <disk type="file" device="disk">
      <driver name="qemu" type="raw" cache="writeback" error_policy="enospace" rerror_policy="report" discard="unmap"></driver>
      <source file="/var/lib/mica/volumes/vol-0bbbbbbbbbbbbbbbb.raw"></source>
      <backingStore></backingStore>
      <target dev="vdb" bus="virtio"></target>
    </disk>
    <controller type="usb" model="none"></controller>
    <controller type="pci" index="1" model="pcie-root-port"></controller>
    <controller type="pci" index="2" model="pcie-root-port"></controller>
    <controller type="pci" index="3" model="pcie-root-port"></controller>
    <controller type="pci" index="4" model="pcie-root-port"></controller>
    <controller type="pci" index="5" model="pcie-root-port"></controller>
    <controller type="pci" index="6" model="pcie-root-port"></controller>
    <controller type="pci" index="7" model="pcie-root-port"></controller>
    <controller type="pci" index="8" model="pcie-root-port"></controller>
    <interface type="ethernet">
      <mac address="02:11:22:33:44:55"></mac>
      <target dev="tap6789abcdef0" managed="no"></target>
      <model type="virtio"></model>
      <rom enabled="no"></rom>
    </interface>
    <interface type="ethernet">
      <mac address="02:11:22:33:44:56"></mac>
      <target dev="tap6789abcdef1" managed="no"></target>
      <model type="virtio"></model>
      <rom enabled="no"></rom>
    </interface>
    <serial type="unix">
      <source mode="bind" path="/run/mica/consoles/i-0123456789abcdef0.sock"></source>
      <target port="0"></target>
      <log file="/var/lib/mica/instances/i-0123456789abcdef0/console.log" append="on"></log>
    </serial>
    <graphics type="vnc">
      <listen type="socket"></listen>
    </graphics>
    <video>
      <model type="vga"></model>
    </video>
    <memballoon model="virtio" autodeflate="on" freePageReporting="on">
      <stats period="10"></stats>
    </memballoon>
    <rng model="virtio">
      <backend model="random">/dev/urandom</backend>
    </rng>
    <panic model="isa"></panic>
  </devices>
</domain>
