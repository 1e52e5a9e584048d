<qemu-migration>
  <name>mica-i-93d8feab47149adb7</name>
  <uuid>ec29a3c0-1fc9-8873-afde-4519554489d8</uuid>
  <hostname>h2</hostname>
  <hostuuid>edd3ac1a-2484-4fa5-e97a-a5befa9a9f0d</hostuuid>
  <feature name='lockstate'/>
  <cpu mode='custom' match='exact' check='full'>
    <model fallback='forbid'>Opteron_G2</model>
    <topology sockets='1' dies='1' clusters='1' cores='1' threads='2'/>
    <feature policy='require' name='aes'/>
    <feature policy='disable' name='svm'/>
    <feature policy='disable' name='vmx'/>
    <feature policy='require' name='hypervisor'/>
    <feature policy='require' name='ht'/>
    <feature policy='require' name='cmp_legacy'/>
    <feature policy='disable' name='rdtscp'/>
  </cpu>
  <capabilities>
    <cap name='xbzrle' auto='no'/>
    <cap name='auto-converge' auto='no'/>
    <cap name='rdma-pin-all' auto='no'/>
    <cap name='postcopy-ram' auto='no'/>
    <cap name='pause-before-switchover' auto='yes'/>
    <cap name='late-block-activate' auto='no'/>
    <cap name='multifd' auto='no'/>
    <cap name='dirty-bitmaps' auto='no'/>
    <cap name='return-path' auto='no'/>
    <cap name='zero-copy-send' auto='no'/>
    <cap name='postcopy-preempt' auto='no'/>
    <cap name='switchover-ack' auto='no'/>
    <cap name='mapped-ram' auto='no'/>
  </capabilities>
</qemu-migration>
