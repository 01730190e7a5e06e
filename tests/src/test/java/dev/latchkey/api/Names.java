package dev.latchkey.api;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.latchkey.actuate.CertificateDescriptor;
import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.actuate.SecretDescriptor;
import dev.latchkey.actuate.internal.RotationMetrics;
import dev.latchkey.actuate.internal.SecretMetrics;
import dev.latchkey.command.LatchkeyCommand;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.RotationStatus;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretStatus;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.net.URL;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.w3c.dom.NodeList;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads what programs name as text: properties, endpoint fields, meters, options and artifacts. */
final class Names {

  private static final Path PROJECT = Path.of("..");

  private final Api api;

  private Names(Api api) {
    this.api = api;
  }

  static void addTo(Api api) throws Exception {
    Names names = new Names(api);
    names.addProperties();
    names.addEndpoint();
    names.addMeters();
    names.addCommand("command latchkey", new CommandLine(LatchkeyCommand.class));
    names.addArtifacts();
  }

  private void addProperties() throws IOException, ClassNotFoundException {
    String location = "META-INF/spring-configuration-metadata.json";
    for (URL url : Collections.list(Names.class.getClassLoader().getResources(location))) {
      try (InputStream stream = url.openStream()) {
        for (JsonNode property : JsonMapper.shared().readTree(stream).path("properties")) {
          String name = property.path("name").asString();
          boolean isBound = !property.at("/deprecation/level").asString("").equals("error");
          if (isBound && name.matches("latchkey\\..*|management\\..*\\.(latchkey|rotation)\\..*")) {
            api.offers("property " + name, traits(property));
          }
        }
      }
    }
  }

  private static List<String> traits(JsonNode property) throws ClassNotFoundException {
    List<String> traits = new ArrayList<>();
    String type = property.path("type").asString("");
    if (!type.isEmpty() && !type.contains("dev.latchkey.")) {
      traits.add(type);
    } else if (type.startsWith("dev.latchkey.")) {
      traits.addAll(constants(ClassUtils.forName(type, null)));
    }
    if (property.has("defaultValue")) {
      traits.add("default " + property.get("defaultValue"));
    }
    return traits;
  }

  private static List<String> constants(Class<?> type) {
    return type.isEnum()
        ? List.of(type.getEnumConstants()).stream().map(each -> "value " + each).toList()
        : List.of();
  }

  private void addEndpoint() {
    addFields("endpoint GET", ResolvableType.forClass(RotationDescriptor.class));
    addFields("endpoint POST", ResolvableType.forClass(RotationDescriptor.Performed.class));
    addFields("endpoint POST", ResolvableType.forClass(SecretDescriptor.Performed.class));
    addFields("endpoint POST", ResolvableType.forClass(CertificateDescriptor.Performed.class));
    JsonNode secret = JsonMapper.shared().valueToTree(SecretDescriptor.of(leasedSecret()));
    api.offers("endpoint GET.secrets.*.times", secret.at("/times").propertyNames());
    api.offers("endpoint GET.secrets.*.lease.times", secret.at("/lease/times").propertyNames());
    for (Method method : RotationEndpoint.class.getMethods()) {
      if (method.isAnnotationPresent(WriteOperation.class)) {
        for (Parameter parameter : method.getParameters()) {
          api.offers("endpoint parameter " + parameter.getName());
        }
      }
    }
  }

  private void addFields(String path, ResolvableType type) {
    Class<?> raw = type.toClass();
    if (Map.class.isAssignableFrom(raw)) {
      addFields(path + ".*", type.asMap().getGeneric(1));
    } else if (List.class.isAssignableFrom(raw)) {
      addFields(path + "[]", type.asCollection().getGeneric(0));
    } else if (raw.isRecord()) {
      for (RecordComponent component : raw.getRecordComponents()) {
        Method accessor = component.getAccessor();
        JsonProperty renamed = accessor.getAnnotation(JsonProperty.class);
        if (!accessor.isAnnotationPresent(JsonIgnore.class)) {
          addFields(
              path + "." + (renamed != null ? renamed.value() : component.getName()),
              ResolvableType.forMethodReturnType(accessor));
        }
      }
    } else {
      api.offers(path, raw.isEnum() ? constants(raw) : List.of(raw.getSimpleName()));
    }
  }

  private void addMeters() {
    RotationStatus rotation = mock();
    KeysetStatus keyset = mock();
    given(rotation.keysets()).willReturn(Map.of("orders", keyset));
    RotatingSecrets secrets = mock();
    given(secrets.status("database")).willReturn(Optional.of(leasedSecret()));
    willAnswer(
            call -> {
              call.<Consumer<String>>getArgument(0).accept("database");
              return null;
            })
        .given(secrets)
        .onOpen(any());
    MeterRegistry registry = new SimpleMeterRegistry();
    new RotationMetrics(rotation, Clock.systemUTC()).bindTo(registry);
    new SecretMetrics(secrets, Clock.systemUTC()).bindTo(registry);
    for (Meter meter : registry.getMeters()) {
      Meter.Id id = meter.getId();
      api.offers("meter " + id.getName(), id.getType() + " in " + id.getBaseUnit());
      id.getTags()
          .forEach(tag -> api.offers("meter " + id.getName(), tag.getKey() + "=" + tag.getValue()));
    }
  }

  private static SecretStatus leasedSecret() {
    Instant now = Instant.EPOCH;
    return new SecretStatus(
        SecretReference.parsePath("vault@database/creds/orders"),
        null,
        SecretValue.Kind.LEASE,
        3,
        now,
        now,
        now,
        false,
        new SecretStatus.LeaseStatus("lease", true, now, now, now, now, Duration.ZERO, 0),
        null,
        new SecretStatus.Counts(0, 0, 0));
  }

  private void addCommand(String entry, CommandLine command) {
    api.offers(entry);
    for (OptionSpec option : command.getCommandSpec().options()) {
      for (String name : option.names()) {
        addArgument(entry, name, option);
      }
    }
    for (PositionalParamSpec parameter : command.getCommandSpec().positionalParameters()) {
      addArgument(entry, "argument " + parameter.index(), parameter);
    }
    command.getSubcommands().forEach((name, each) -> addCommand(entry + " " + name, each));
  }

  private void addArgument(String command, String name, ArgSpec argument) {
    String entry = command + " " + name;
    api.offers(entry, constants(argument.type()));
    if (argument.isOption()) {
      api.offers(entry, argument.arity().min() == 0 ? "flag" : "takes a value");
    }
    if (argument.isMultiValue()) {
      api.offers(entry, "repeatable");
    }
    if (argument.required()) {
      api.requires(command, name);
    }
  }

  private void addArtifacts() throws Exception {
    for (String module : select("pom.xml", "/project/modules/module")) {
      if (module.matches("bom|core|autoconfigure|starter|module/.*")) {
        select(module + "/pom.xml", "/project/artifactId")
            .forEach(id -> api.offers("artifact " + id));
      }
    }
    select("bom/pom.xml", "//dependency/artifactId")
        .forEach(id -> api.offers("artifact " + id, "in the BOM"));
    select(
            "starter/pom.xml",
            "/project/dependencies/dependency[groupId='dev.latchkey' and not(scope='test') and not(optional)]/artifactId")
        .forEach(id -> api.offers("artifact " + id, "in the starter"));
  }

  private static List<String> select(String pom, String expression) throws Exception {
    NodeList nodes =
        (NodeList)
            XPathFactory.newInstance()
                .newXPath()
                .evaluate(
                    expression,
                    DocumentBuilderFactory.newInstance()
                        .newDocumentBuilder()
                        .parse(PROJECT.resolve(pom).toFile()),
                    XPathConstants.NODESET);
    return IntStream.range(0, nodes.getLength())
        .mapToObj(index -> nodes.item(index).getTextContent())
        .toList();
  }
}
