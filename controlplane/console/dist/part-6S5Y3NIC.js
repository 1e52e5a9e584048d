import{a}from"/console/part-YSUJS5D3.js";import"/console/part-2EP3B3UP.js";import"/console/part-NV6F7OQA.js";import"/console/part-PSLWW244.js";import"/console/part-YII3YD7N.js";export{a as Ceph};
