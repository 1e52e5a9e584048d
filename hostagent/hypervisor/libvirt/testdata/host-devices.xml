<domain type="kvm">
  <name>mica-i-0123456789abcdef0</name>
  <uuid>ec2bb8d0-e8c7-833b-9bdc-3eef7f125d96</uuid>
  <metadata><mica:boot xmlns:mica="https://github.com/micacloud/mica/xmlns/boot/1" instance="i-0123456789abcdef0" epoch="3" devices="/dev/disk/by-id/ata-A&amp;B 0000:41:00.0 10c4:ea60:ZIGBEE01 4b20d080-1b54-4048-85b3-a6a62d165c01"/></metadata>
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
    <loader readonly="yes" type="pflash">/usr/share/OVMF/OVMF_CODE_4M.fd</loader>
    <nvram>/var/lib/mica/volumes/vol-0aaaaaaaaaaaaaaaa.vars</nvram>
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
    <disk type="block" device="disk">
      <driver name="qemu" type="raw" cache="none" error_policy="report" rerror_policy="report" io="native" discard="unmap"></driver>
      <source dev="/dev/disk/by-id/ata-A&amp;B"></source>
      <backingStore></backingStore>
      <blockio logical_block_size="512" physical_block_size="4096"></blockio>
      <target dev="vdb" bus="virtio"></target>
      <serial>WD-1</serial>
    </disk>
    <controller ports="15" type="usb" model="qemu-xhci"></controller>
    <controller type="pci" index="1" model="pcie-root-port"></controller>
    <controller type="pci" index="2" model="pcie-root-port"></controller>
    <controller type="pci" index="3" model="pcie-root-port"></controller>
    <controller type="pci" index="4" model="pcie-root-port"></controller>
    <controller type="pci" index="5" model="pcie-root-port"></controller>
    <controller type="pci" index="6" model="pcie-root-port"></controller>
    <controller type="pci" index="7" model="pcie-root-port"></controller>
    <controller type="pci" index="8" model="pcie-root-port"></controller>
    <controller type="pci" index="9" model="pcie-root-port"></controller>
    <controller type="pci" index="10" model="pcie-root-port"></controller>
    <interface type="ethernet">
      <mac address="02:11:22:33:44:55"></mac>
      <target dev="tap6789abcdef0" managed="no"></target>
      <model type="virtio"></model>
      <rom enabled="no"></rom>
    </interface>
    <serial type="unix">
      <source mode="bind" path="/run/mica/consoles/i-0123456789abcdef0.sock"></source>
      <target port="0"></target>
      <log file="/var/lib/mica/instances/i-0123456789abcdef0/console.log" append="on"></log>
    </serial>
    <video>
      <model type="none"></model>
    </video>
    <hostdev mode="subsystem" type="usb">
      <source>
        <address bus="3" device="17"></address>
      </source>
      <alias name="ua-usb-3b74920119fa48f4-40213"></alias>
    </hostdev>
    <hostdev mode="subsystem" type="pci" managed="yes">
      <source>
        <address domain="0x0000" bus="0x41" slot="0x00" function="0x0"></address>
      </source>
      <address type="pci" domain="0x0000" bus="0x08" slot="0x00" function="0x0" multifunction="on"></address>
    </hostdev>
    <hostdev mode="subsystem" type="pci" managed="yes">
      <source>
        <address domain="0x0000" bus="0x41" slot="0x00" function="0x1"></address>
      </source>
      <address type="pci" domain="0x0000" bus="0x08" slot="0x00" function="0x1"></address>
    </hostdev>
    <hostdev mode="subsystem" type="pci" managed="yes">
      <source>
        <address domain="0x0000" bus="0x42" slot="0x0a" function="0x3"></address>
      </source>
      <address type="pci" domain="0x0000" bus="0x09" slot="0x00" function="0x0"></address>
    </hostdev>
    <hostdev mode="subsystem" type="mdev" model="vfio-pci" display="off">
      <source>
        <address uuid="4b20d080-1b54-4048-85b3-a6a62d165c01"></address>
      </source>
      <address type="pci" domain="0x0000" bus="0x0a" slot="0x00" function="0x0"></address>
    </hostdev>
    <memballoon model="none"></memballoon>
    <rng model="virtio">
      <backend model="random">/dev/urandom</backend>
    </rng>
    <panic model="isa"></panic>
  </devices>
  <commandline xmlns="http://libvirt.org/schemas/domain/qemu/1.0">
    <arg value="-fw_cfg"></arg>
    <arg value="name=opt/ovmf/X-PciMmio64Mb,string=262144"></arg>
    <arg value="-global"></arg>
    <arg value="x86_64-cpu.host-phys-bits=on"></arg>
  </commandline>
</domain>
