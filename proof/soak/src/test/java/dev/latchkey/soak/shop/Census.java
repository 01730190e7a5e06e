package dev.latchkey.soak.shop;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * What a JVM holds.
 *
 * @param heap bytes of the objects that survive a full collection
 * @param files open files and sockets
 * @param threads names of the live threads
 * @param histogram the classes that take most of the heap
 */
public record Census(long heap, long files, List<String> threads, List<String> histogram) {

  static Census take() throws JMException {
    Object text =
        ManagementFactory.getPlatformMBeanServer()
            .invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"),
                "gcClassHistogram",
                new Object[] {new String[0]},
                new String[] {String[].class.getName()});
    List<String> histogram = text.toString().lines().toList();
    String total = histogram.get(histogram.size() - 1);
    return new Census(
        Long.parseLong(total.substring(total.lastIndexOf(' ') + 1)),
        ManagementFactory.getPlatformMXBean(UnixOperatingSystemMXBean.class)
            .getOpenFileDescriptorCount(),
        Thread.getAllStackTraces().keySet().stream().map(Thread::getName).sorted().toList(),
        histogram.stream().limit(300).toList());
  }
}
